---
outcome: "PASSED"
commit: "edcd818d"
inputs: "f3224c8a26844409"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 904
figures:
- "none of the 6 pods of 2 tenants restarted; the operator wrote 28 objects inside\
  \ the tenants, all listed in the plan, and in the under cluster, apart from status,\
  \ Leases and events, it changed only its RoleBinding and the metadata of each tenant's\
  \ CA Secret"
problems: []
