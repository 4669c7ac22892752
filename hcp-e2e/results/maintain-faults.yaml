---
outcome: "PASSED"
commit: "d6ab84ab"
inputs: "2a55766436bfa5d0"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 311
figures:
- "the tenants converged under each of 8 kinds of fault, with at most 1.65 times the\
  \ requests of a run without faults"
problems: []
