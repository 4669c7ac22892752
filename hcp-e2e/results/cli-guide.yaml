---
outcome: "PASSED"
commit: "96ec5fb7"
inputs: "2f8db1ce83697bf2"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 867
figures:
- "all commands worked; the 66 files of two support bundles have none of the run's\
  \ 675 secrets"
problems: []
