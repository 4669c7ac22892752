---
outcome: "PASSED"
commit: "b29c098a"
inputs: "7bdaa1ab69f7affa"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 431
figures:
- "all commands worked; the 66 files of two support bundles have none of the run's\
  \ 675 secrets"
problems: []
