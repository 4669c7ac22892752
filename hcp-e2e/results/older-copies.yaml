---
outcome: "PASSED"
commit: "d9124e1a"
inputs: "67332c1b6ca9cbc1"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 673
figures:
- "only the data knew of the revocation and the upgrade; no API server started until\
  \ the spec had the newer version; then all Secrets were readable, and the revoked\
  \ kubeconfig was rejected"
- "the tenant went back from 1.36.3 to its snapshot of 1.35.4, and the revocation\
  \ stayed in effect"
problems: []
