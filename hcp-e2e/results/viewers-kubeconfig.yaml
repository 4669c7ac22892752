---
outcome: "PASSED"
commit: "428f9f55"
inputs: "1aa97467a8b95427"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 611
figures:
- "the user could list pods, but not list Secrets or delete a ConfigMap; the kubeconfig\
  \ was rejected after 600 s"
problems: []
