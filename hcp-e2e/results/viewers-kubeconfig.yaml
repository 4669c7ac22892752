---
outcome: "PASSED"
commit: "6cb890de"
inputs: "69979db61885930d"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 608
figures:
- "the user could list pods, but not list Secrets or delete a ConfigMap; the kubeconfig\
  \ was rejected after 600 s"
problems: []
