---
outcome: "PASSED"
commit: "dd9d5787"
inputs: "ee8db71c2bf219ff"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 128
figures:
- "the tenant reported 20.1 MiB against a quota of 16Mi (1.00 times the size in etcd);\
  \ new objects were rejected, while Leases, Events, updates and deletions still worked"
problems: []
