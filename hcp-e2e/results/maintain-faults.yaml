---
outcome: "PASSED"
commit: "5f2bbaee"
inputs: "0966a3e8abdb4eb0"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 298
figures:
- "the tenants converged under each of 8 kinds of fault, with at most 1.88 times the\
  \ requests of a run without faults"
problems: []
