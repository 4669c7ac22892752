---
outcome: "PASSED"
commit: "d14ff09d"
inputs: "unknown"
date: "2026-12-24"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "5 combinations of framework and client pass the contract suite"
problems: []
