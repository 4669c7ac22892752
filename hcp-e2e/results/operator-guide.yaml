---
outcome: "PASSED"
commit: "4b41d7a5"
inputs: "292304a58d45adab"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 1003
figures:
- "all commands worked; a kubeconfig was rejected 9 s after it was revoked; the operator's\
  \ 919 requests used 95 of its 135 RBAC permissions, and needed no others"
problems: []
