---
outcome: "PASSED"
commit: "1a369931"
inputs: "5cdf4c2a15189716"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 143
figures:
- "0 of 156 Secrets that were created during a rollout are unencrypted in etcd"
- "0 of 49 observed pod specs name the other tenant's CA Secret"
problems: []
