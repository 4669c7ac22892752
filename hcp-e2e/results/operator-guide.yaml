---
outcome: "PASSED"
commit: "2d1ec183"
inputs: "9ce44176e3d372cf"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 271
figures:
- "all commands worked; a kubeconfig was rejected 1 s after it was revoked; the operator's\
  \ 737 requests used 94 of its 126 RBAC permissions, and needed no others"
problems: []
