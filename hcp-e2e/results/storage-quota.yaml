---
outcome: "PASSED"
commit: "d8676543"
inputs: "b14e65de5e29c36f"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 365
figures:
- "the tenant reported 20.1 MiB against a quota of 16Mi (1.00 times the size in etcd);\
  \ new objects were rejected, while Leases, Events, updates and deletions still worked"
problems: []
