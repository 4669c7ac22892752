---
outcome: "PASSED"
commit: "f1dbafdd"
inputs: "623114ebf0361a0e"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 260
figures:
- "the page showed its tenant ready after 11 s; its kubeconfig worked until it was\
  \ revoked; the application's tests took 10 s"
problems: []
