---
outcome: "PASSED"
commit: "4e0a1f0b"
inputs: "2710241e8ac37138"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 224
figures:
- "growing etcd from one member to three took 62 s; a member that lost its volume\
  \ was replaced in 37 s, with no acknowledged write lost; after all volumes were\
  \ lost, one TenantOperation restored 990 objects in 42 s"
problems: []
