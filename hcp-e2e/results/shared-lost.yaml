---
outcome: "PASSED"
commit: "30bb3295"
inputs: "de526498bc2cb9b3"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 27
figures:
- "3 tenants on an etcd with 3 members served again 4.7 s after the restore began,\
  \ each with its 200 objects; earlier watches got 410 Gone, which makes clients list\
  \ again"
problems: []
