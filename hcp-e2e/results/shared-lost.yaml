---
outcome: "PASSED"
commit: "771eaa48"
inputs: "c22371acccf3c356"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 32
figures:
- "3 tenants on an etcd with 3 members served again 5.8 s after the restore began,\
  \ each with its 200 objects; earlier watches got 410 Gone, which makes clients list\
  \ again"
problems: []
