---
outcome: "PASSED"
commit: "679d7582"
inputs: "dfb3bac112f6d4e6"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 231
figures:
- "growing etcd from one member to three took 68 s; a member that lost its volume\
  \ was replaced in 32 s, with no acknowledged write lost; after all volumes were\
  \ lost, one TenantOperation restored 1008 objects in 41 s"
problems: []
