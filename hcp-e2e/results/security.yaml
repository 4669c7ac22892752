---
outcome: "PASSED"
commit: "37e8f76d"
inputs: "c5f40f61fa0ea341"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 249
figures:
- "0 of 200 Secrets that were created during a rollout are unencrypted in etcd"
- "0 of 42 observed pod specs name the other tenant's CA Secret"
problems: []
