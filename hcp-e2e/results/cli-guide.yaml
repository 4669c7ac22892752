---
outcome: "PASSED"
commit: "7939f024"
inputs: "343538ad616340dc"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 371
figures:
- "all commands worked; the 66 files of two support bundles have none of the run's\
  \ 675 secrets"
problems: []
