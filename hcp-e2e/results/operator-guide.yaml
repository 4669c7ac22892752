---
outcome: "PASSED"
commit: "4a6773c4"
inputs: "8d33e80c99805d01"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 315
figures:
- "all commands worked; a kubeconfig was rejected 5 s after it was revoked; the operator's\
  \ 796 requests used 95 of its 135 RBAC permissions, and needed no others"
problems: []
