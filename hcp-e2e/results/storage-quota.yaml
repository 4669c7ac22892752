---
outcome: "PASSED"
commit: "0e84359a"
inputs: "6442c0e6b7e3bc58"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 252
figures:
- "the tenant reported 20.1 MiB against a quota of 16Mi (1.00 times the size in etcd);\
  \ new objects were rejected, while Leases, Events, updates and deletions still worked"
problems: []
