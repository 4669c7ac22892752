---
outcome: "PASSED"
commit: "31636b92"
inputs: "e551aaf5bc1aa868"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 102
figures:
- "0 of 146 Secrets that were created during a rollout are unencrypted in etcd"
- "0 of 47 observed pod specs name the other tenant's CA Secret"
problems: []
