---
outcome: "PASSED"
commit: "c479568b"
inputs: "db3aa505f6cdcc35"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 29
figures:
- "3 tenants on an etcd with 3 members served again 4.2 s after the restore began,\
  \ each with its 200 objects; earlier watches got 410 Gone, which makes clients list\
  \ again"
problems: []
