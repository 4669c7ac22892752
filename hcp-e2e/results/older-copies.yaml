---
outcome: "PASSED"
commit: "679d7582"
inputs: "8fdf34832d76e568"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 261
figures:
- "only the data knew of the revocation and the upgrade; no API server started until\
  \ the spec had the newer version; then all Secrets were readable, and the revoked\
  \ kubeconfig was rejected"
- "the tenant went back from 1.36.3 to its snapshot of 1.35.4, and the revocation\
  \ stayed in effect"
problems: []
