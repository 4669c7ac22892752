---
outcome: "PASSED"
commit: "0255ced8"
inputs: "8fa9d6ac0c160942"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 224
figures:
- "growing etcd from one member to three took 58 s; a member that lost its volume\
  \ was replaced in 33 s, with no acknowledged write lost; after all volumes were\
  \ lost, one TenantOperation restored 946 objects in 47 s"
problems: []
