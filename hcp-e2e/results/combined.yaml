---
outcome: "PASSED"
commit: "679d7582"
inputs: "2ddd342ea06a3631"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 373
figures:
- "during a rotation, an upgrade and the rollback of a bad release, 0 of 1218 requests\
  \ failed on new connections and 0 of 2436 on long-lived ones (4 declined and sent\
  \ again)"
- "the older copies blocked the tenant until its spec had the version of its data;\
  \ meanwhile 0 of 303 requests failed on new connections and 0 of 606 on long-lived\
  \ ones"
- "all 230 acknowledged Secrets were readable, and the first kubeconfig was rejected"
problems: []
