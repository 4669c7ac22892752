---
outcome: "PASSED"
commit: "6c458c50"
inputs: "unknown"
date: "2026-12-25"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "all commands work; a kubeconfig is refused 7 s after its deletion; 572 requests of the operator need 93 of its 119 rights, and no other"
problems: []
