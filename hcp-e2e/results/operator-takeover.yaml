---
outcome: "PASSED"
commit: "9d6ad8aa"
inputs: "2ca5cb1169bf381c"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 827
figures:
- "none of the 6 pods of 2 tenants restarted; the operator wrote 28 objects inside\
  \ the tenants, all listed in the plan, and in the under cluster, apart from status,\
  \ Leases and events, it changed only its RoleBinding and the metadata of each tenant's\
  \ CA Secret"
problems: []
