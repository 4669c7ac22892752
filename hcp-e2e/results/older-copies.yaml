---
outcome: "PASSED"
commit: "7b558887"
inputs: "4032dc9ffd2f92a8"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 243
figures:
- "only the data knew of the revocation and the upgrade; no API server started until\
  \ the spec had the newer version; then all Secrets were readable, and the revoked\
  \ kubeconfig was rejected"
- "the tenant went back from 1.36.3 to its snapshot of 1.35.4, and the revocation\
  \ stayed in effect"
problems: []
