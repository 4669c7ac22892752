---
outcome: "PASSED"
commit: "944ba0aa"
inputs: "d0b14ce94eb5a790"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 314
figures:
- "after 8 kills the move finished, with all 885 acknowledged writes"
problems: []
