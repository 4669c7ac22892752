---
outcome: "PASSED"
commit: "18576533"
inputs: "a57846cc268fbf5b"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 226
figures:
- "all commands worked; a kubeconfig was rejected 3 s after it was revoked; the operator's\
  \ 743 requests used 95 of its 135 RBAC permissions, and needed no others"
problems: []
