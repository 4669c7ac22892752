---
outcome: "PASSED"
commit: "9d783782"
inputs: "2de4ba027b0aa4b1"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 193
figures:
- "0 of 154 Secrets that were created during a rollout are unencrypted in etcd"
- "0 of 48 observed pod specs name the other tenant's CA Secret"
problems: []
