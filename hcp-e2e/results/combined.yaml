---
outcome: "PASSED"
commit: "cc1c8f95"
inputs: "dd816f40204f022e"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 336
figures:
- "during a rotation, an upgrade and the rollback of a bad release, 0 of 1114 requests\
  \ failed on new connections and 0 of 2228 on long-lived ones (3 declined and sent\
  \ again)"
- "the older copies blocked the tenant until its spec had the version of its data;\
  \ meanwhile 0 of 267 requests failed on new connections and 0 of 533 on long-lived\
  \ ones"
- "all 209 acknowledged Secrets were readable, and the first kubeconfig was rejected"
problems: []
