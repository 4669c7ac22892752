---
outcome: "PASSED"
commit: "857bc957"
inputs: "05d9cb775249f8a6"
date: "2026-12-27"
hardware: "2 cores, 24 GiB"
seconds: 238
figures:
- "growing etcd from one member to three took 71 s; a member that lost its volume\
  \ was replaced in 33 s, with no acknowledged write lost; after all volumes were\
  \ lost, one TenantOperation restored 1032 objects in 57 s"
problems: []
