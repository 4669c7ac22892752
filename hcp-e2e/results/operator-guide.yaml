---
outcome: "PASSED"
commit: "e942df0f"
inputs: "1f40d179ca2be3ce"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 485
figures:
- "all commands worked; a kubeconfig was rejected 9 s after it was revoked; the operator's\
  \ 792 requests used 94 of its 127 RBAC permissions, and needed no others"
problems: []
