---
outcome: "PASSED"
commit: "ea6dfb79"
inputs: "bfd4e9103b668e27"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 305
figures:
- "only the data knew of the revocation and the upgrade; no API server started until\
  \ the spec had the newer version; then all Secrets were readable, and the revoked\
  \ kubeconfig was rejected"
- "the tenant went back from 1.36.3 to its snapshot of 1.35.4, and the revocation\
  \ stayed in effect"
problems: []
