---
outcome: "PASSED"
commit: "27616f67"
inputs: "fab748b25c13058f"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 194
figures:
- "0 of 184 Secrets that were created during a rollout are unencrypted in etcd"
- "0 of 45 observed pod specs name the other tenant's CA Secret"
problems: []
