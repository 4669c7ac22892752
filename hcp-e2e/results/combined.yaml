---
outcome: "PASSED"
commit: "17a9c745"
inputs: "0ca553f6bb192182"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 380
figures:
- "during a rotation, an upgrade and the rollback of a bad release, 0 of 1180 requests\
  \ failed on new connections and 0 of 2360 on long-lived ones (3 declined and sent\
  \ again)"
- "the older copies blocked the tenant until its spec had the version of its data;\
  \ meanwhile 0 of 301 requests failed on new connections and 0 of 601 on long-lived\
  \ ones"
- "all 224 acknowledged Secrets were readable, and the first kubeconfig was rejected"
problems: []
