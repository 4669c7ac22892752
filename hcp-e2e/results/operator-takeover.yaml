---
outcome: "PASSED"
commit: "0f8331b8"
inputs: "7160eee9f0c2b9f4"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 338
figures:
- "none of the 6 pods of 2 tenants restarted; the operator wrote 28 objects inside\
  \ the tenants, all listed in the plan, and in the under cluster, apart from status,\
  \ Leases and events, it changed only its RoleBinding and the metadata of each tenant's\
  \ CA Secret"
problems: []
