---
outcome: "PASSED"
commit: "c3bee909"
inputs: "503e501d6ec9c0d1"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 335
figures:
- "the tenants converged under each of 8 kinds of fault, with at most 1.81 times the\
  \ requests of a run without faults"
problems: []
