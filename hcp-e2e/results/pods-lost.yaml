---
outcome: "PASSED"
commit: "d8676543"
inputs: "0bdb610843943a16"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 382
figures:
- "growing etcd from one member to three took 134 s; a member that lost its volume\
  \ was replaced in 53 s, with no acknowledged write lost; after all volumes were\
  \ lost, one TenantOperation restored 1536 objects in 82 s"
problems: []
