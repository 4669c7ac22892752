---
outcome: "PASSED"
commit: "add34808"
inputs: "195eb3d10ee6097e"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 21
figures:
- "3 tenants on an etcd with 3 members served again 3.1 s after the restore began,\
  \ each with its 200 objects; earlier watches got 410 Gone, which makes clients list\
  \ again"
problems: []
