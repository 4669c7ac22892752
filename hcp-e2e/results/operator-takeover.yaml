---
outcome: "PASSED"
commit: "7da82266"
inputs: "9e138adbcfc99df2"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 780
figures:
- "none of the 6 pods of 2 tenants restarted; the operator wrote 28 objects inside\
  \ the tenants, all listed in the plan, and in the under cluster, apart from status,\
  \ Leases and events, it changed only its RoleBinding and the metadata of each tenant's\
  \ CA Secret"
problems: []
