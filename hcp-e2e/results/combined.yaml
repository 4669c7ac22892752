---
outcome: "PASSED"
commit: "3c6d973a"
inputs: "c2434114c940be62"
date: "2026-12-27"
hardware: "2 cores, 24 GiB"
seconds: 503
figures:
- "during a rotation, an upgrade and the rollback of a bad release, 0 of 1317 requests\
  \ failed on new connections and 0 of 2635 on long-lived ones (6 declined and sent\
  \ again)"
- "the older copies blocked the tenant until its spec had the version of its data;\
  \ meanwhile 0 of 524 requests failed on new connections and 0 of 1046 on long-lived\
  \ ones"
- "all 278 acknowledged Secrets were readable, and the first kubeconfig was rejected"
problems: []
