---
outcome: "PASSED"
commit: "9418d60b"
inputs: "unknown"
date: "2026-12-24"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "ready as uid 65534, nothing left"
problems: []
