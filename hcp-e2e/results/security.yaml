---
outcome: "PASSED"
commit: "035a6ca6"
inputs: "e935b36ca19d0bf9"
date: "2026-12-26"
hardware: "2 cores, 24 GiB"
seconds: 273
figures:
- "0 of 234 Secrets that were created during a rollout are unencrypted in etcd"
- "0 of 38 observed pod specs name the other tenant's CA Secret"
problems: []
