---
outcome: "PASSED"
commit: "4425848f"
inputs: "a547920e8e477f65"
date: "2026-12-28"
hardware: "2 cores, 24 GiB"
seconds: 438
figures:
- "during a rotation, an upgrade and the rollback of a bad release, 0 of 1442 requests\
  \ failed on new connections and 0 of 2884 on long-lived ones (2 declined and sent\
  \ again)"
- "the older copies blocked the tenant until its spec had the version of its data;\
  \ meanwhile 0 of 419 requests failed on new connections and 0 of 837 on long-lived\
  \ ones"
- "all 281 acknowledged Secrets were readable, and the first kubeconfig was rejected"
problems: []
