---
outcome: "PASSED"
commit: "0a94fac1"
inputs: "fb11bbe348b34efc"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 498
figures:
- "all commands worked; a kubeconfig was rejected 5 s after it was revoked; the operator's\
  \ 823 requests used 95 of its 135 RBAC permissions, and needed no others"
problems: []
