---
outcome: "PASSED"
commit: "7f38220f"
inputs: "39f376722b57accc"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 488
figures:
- "all commands worked; a kubeconfig was rejected 8 s after it was revoked; the operator's\
  \ 822 requests used 94 of its 126 RBAC permissions, and needed no others"
problems: []
