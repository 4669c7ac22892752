---
outcome: "PASSED"
commit: "e9914d94"
inputs: "unknown"
date: "2026-12-25"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "12 programs and snippets run unchanged"
problems: []
