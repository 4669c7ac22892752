---
outcome: "PASSED"
commit: "06296a0a"
inputs: "4411d7e7f0f8eb55"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 56
figures:
- "3 tenants on an etcd with 3 members served again 8.1 s after the restore began,\
  \ each with its 200 objects; earlier watches got 410 Gone, which makes clients list\
  \ again"
problems: []
