---
outcome: "PASSED"
commit: "2d1ec183"
inputs: "06739b358b885cbf"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 150
figures:
- "0 of 172 Secrets that were created during a rollout are unencrypted in etcd"
- "0 of 44 observed pod specs name the other tenant's CA Secret"
problems: []
