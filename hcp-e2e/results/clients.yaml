---
outcome: "PASSED"
commit: "5973385d"
inputs: "ee5e874315a957c4"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 331
figures:
- "5 combinations of framework and client pass the contract suite"
problems: []
