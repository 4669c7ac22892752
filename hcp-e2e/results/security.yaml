---
outcome: "PASSED"
commit: "ddd008d8"
inputs: "b781679d45e9ad9b"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 178
figures:
- "0 of 182 Secrets that were created during a rollout are unencrypted in etcd"
- "0 of 38 observed pod specs name the other tenant's CA Secret"
problems: []
