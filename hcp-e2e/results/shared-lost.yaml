---
outcome: "PASSED"
commit: "b5d4d8ce"
inputs: "e02b8740f422be09"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 44
figures:
- "3 tenants on an etcd with 3 members served again 6.5 s after the restore began,\
  \ each with its 200 objects; earlier watches got 410 Gone, which makes clients list\
  \ again"
problems: []
