---
outcome: "PASSED"
commit: "ce79b9a1"
inputs: "99a7892bf6380bba"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 149
figures:
- "0 of 158 Secrets that were created during a rollout are unencrypted in etcd"
- "0 of 47 observed pod specs name the other tenant's CA Secret"
problems: []
