---
outcome: "PASSED"
commit: "8f761f5c"
inputs: "8547cb6d14690992"
date: "2026-12-28"
hardware: "2 cores, 24 GiB"
seconds: 343
figures:
- "only the data knew of the revocation and the upgrade; no API server started until\
  \ the spec had the newer version; then all Secrets were readable, and the revoked\
  \ kubeconfig was rejected"
- "the tenant went back from 1.36.3 to its snapshot of 1.35.4, and the revocation\
  \ stayed in effect"
problems: []
