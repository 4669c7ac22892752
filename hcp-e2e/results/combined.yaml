---
outcome: "PASSED"
commit: "cece71bb"
inputs: "80efc45d8f4f2fb1"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 482
figures:
- "during a rotation, an upgrade and the rollback of a bad release, 0 of 1066 requests\
  \ failed on new connections and 0 of 2132 on long-lived ones (3 declined and sent\
  \ again)"
- "the older copies blocked the tenant until its spec had the version of its data;\
  \ meanwhile 0 of 395 requests failed on new connections and 0 of 789 on long-lived\
  \ ones"
- "all 221 acknowledged Secrets were readable, and the first kubeconfig was rejected"
problems: []
