---
outcome: "PASSED"
commit: "24d90554"
inputs: "0b7267927222c8c3"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 208
figures:
- "growing etcd from one member to three took 52 s; a member that lost its volume\
  \ was replaced in 35 s, with no acknowledged write lost; after all volumes were\
  \ lost, one TenantOperation restored 922 objects in 41 s"
problems: []
