---
outcome: "PASSED"
commit: "12cbb274"
inputs: "unknown"
date: "2026-12-24"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "8 of 8 platforms work"
problems: []
