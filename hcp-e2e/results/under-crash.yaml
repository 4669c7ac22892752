---
outcome: "PASSED"
commit: "7eb4143d"
inputs: "unknown"
date: "2026-11-23"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "94 things gone 4.4 s after kill -9; the next start removes what is left"
problems: []
