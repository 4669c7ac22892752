---
outcome: "PASSED"
commit: "759e2845"
inputs: "486d6c773b7d4d21"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 609
figures:
- "the user could list pods, but not list Secrets or delete a ConfigMap; the kubeconfig\
  \ was rejected after 600 s"
problems: []
