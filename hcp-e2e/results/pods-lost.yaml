---
outcome: "PASSED"
commit: "59aa336c"
inputs: "0ad73c9239bf18ce"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 263
figures:
- "growing etcd from one member to three took 76 s; a member that lost its volume\
  \ was replaced in 38 s, with no acknowledged write lost; after all volumes were\
  \ lost, one TenantOperation restored 1090 objects in 44 s"
problems: []
