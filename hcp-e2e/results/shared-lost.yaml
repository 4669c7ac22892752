---
outcome: "PASSED"
commit: "4a87308a"
inputs: "9f6d7c6b76f6908c"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 31
figures:
- "3 tenants on an etcd with 3 members served again 5.2 s after the restore began,\
  \ each with its 200 objects; earlier watches got 410 Gone, which makes clients list\
  \ again"
problems: []
