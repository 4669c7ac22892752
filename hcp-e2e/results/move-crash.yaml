---
outcome: "PASSED"
commit: "d9124e1a"
inputs: "53a23abed0f90077"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 341
figures:
- "after 8 kills the move finished, with all 983 acknowledged writes"
problems: []
