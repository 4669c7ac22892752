---
outcome: "PASSED"
commit: "409b84af"
inputs: "428c5868ac48a47f"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 378
figures:
- "during a rotation, an upgrade and the rollback of a bad release, 0 of 1224 requests\
  \ failed on new connections and 0 of 2448 on long-lived ones (3 declined and sent\
  \ again)"
- "the older copies blocked the tenant until its spec had the version of its data;\
  \ meanwhile 0 of 257 requests failed on new connections and 0 of 513 on long-lived\
  \ ones"
- "all 224 acknowledged Secrets were readable, and the first kubeconfig was rejected"
problems: []
