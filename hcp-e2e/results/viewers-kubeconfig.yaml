---
outcome: "PASSED"
commit: "dfa16453"
inputs: "67d630760d78526b"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 610
figures:
- "the user could list pods, but not list Secrets or delete a ConfigMap; the kubeconfig\
  \ was rejected after 601 s"
problems: []
