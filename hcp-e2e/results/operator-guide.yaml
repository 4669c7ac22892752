---
outcome: "PASSED"
commit: "982057f3"
inputs: "bfb61258fc34585d"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 663
figures:
- "all commands worked; a kubeconfig was rejected 7 s after it was revoked; the operator's\
  \ 820 requests used 95 of its 135 RBAC permissions, and needed no others"
problems: []
