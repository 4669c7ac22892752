---
outcome: "PASSED"
commit: "36e3100d"
inputs: "e2f8ed48a106e37b"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 352
figures:
- "the page showed its tenant ready after 20 s; its kubeconfig worked until it was\
  \ revoked; the application's tests took 14 s"
problems: []
