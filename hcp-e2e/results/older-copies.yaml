---
outcome: "PASSED"
commit: "0b17bf3d"
inputs: "6a9951bd832838f8"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 272
figures:
- "only the data knew of the revocation and the upgrade; no API server started until\
  \ the spec had the newer version; then all Secrets were readable, and the revoked\
  \ kubeconfig was rejected"
- "the tenant went back from 1.36.3 to its snapshot of 1.35.4, and the revocation\
  \ stayed in effect"
problems: []
