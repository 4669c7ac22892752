---
outcome: "PASSED"
commit: "679d7582"
inputs: "2cbcc15ab06d7e21"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 134
figures:
- "0 of 158 Secrets that were created during a rollout are unencrypted in etcd"
- "0 of 45 observed pod specs name the other tenant's CA Secret"
problems: []
