---
outcome: "PASSED"
commit: "c075049e"
inputs: "ec8e8c7d8dc55048"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 231
figures:
- "the tenant reported 20.1 MiB against a quota of 16Mi (1.00 times the size in etcd);\
  \ new objects were rejected, while Leases, Events, updates and deletions still worked"
problems: []
