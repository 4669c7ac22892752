---
outcome: "PASSED"
commit: "0027a9d7"
inputs: "8fbb0956bb8413bd"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 23
figures:
- "3 tenants on an etcd with 3 members served again 3.3 s after the restore began,\
  \ each with its 200 objects; earlier watches got 410 Gone, which makes clients list\
  \ again"
problems: []
