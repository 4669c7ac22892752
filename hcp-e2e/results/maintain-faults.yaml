---
outcome: "PASSED"
commit: "cb69cef4"
inputs: "1b96cc194ee2af70"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 250
figures:
- "the tenants converged under each of 8 kinds of fault, with at most 1.76 times the\
  \ requests of a run without faults"
problems: []
