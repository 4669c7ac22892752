---
outcome: "PASSED"
commit: "cebcc5e9"
inputs: "a8bad0511ee13cf9"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 419
figures:
- "the page showed its tenant ready after 22 s; its kubeconfig worked until it was\
  \ revoked; the application's tests took 11 s"
problems: []
