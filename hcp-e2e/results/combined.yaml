---
outcome: "PASSED"
commit: "0e7175e4"
inputs: "9081f8a3200f22ea"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 411
figures:
- "during a rotation, an upgrade and the rollback of a bad release, 0 of 1258 requests\
  \ failed on new connections and 0 of 2515 on long-lived ones (2 declined and sent\
  \ again)"
- "the older copies blocked the tenant until its spec had the version of its data;\
  \ meanwhile 0 of 363 requests failed on new connections and 0 of 726 on long-lived\
  \ ones"
- "all 245 acknowledged Secrets were readable, and the first kubeconfig was rejected"
problems: []
