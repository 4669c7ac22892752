---
outcome: "PASSED"
commit: "f7b90827"
inputs: "1a7e842ebb26b2c6"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 749
figures:
- "all commands worked; a kubeconfig was rejected 8 s after it was revoked; the operator's\
  \ 825 requests used 95 of its 135 RBAC permissions, and needed no others"
problems: []
