---
outcome: "PASSED"
commit: "556facf0"
inputs: "c380c8838ab262c9"
date: "2026-12-28"
hardware: "2 cores, 24 GiB"
seconds: 482
figures:
- "during a rotation, an upgrade and the rollback of a bad release, 0 of 1393 requests\
  \ failed on new connections and 0 of 2785 on long-lived ones (5 declined and sent\
  \ again)"
- "the older copies blocked the tenant until its spec had the version of its data;\
  \ meanwhile 0 of 508 requests failed on new connections and 0 of 1016 on long-lived\
  \ ones"
- "all 287 acknowledged Secrets were readable, and the first kubeconfig was rejected"
problems: []
