---
outcome: "PASSED"
commit: "4cec09d0"
inputs: "882a10c243cb63fd"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 243
figures:
- "the tenant reported 20.1 MiB against a quota of 16Mi (1.00 times the size in etcd);\
  \ new objects were rejected, while Leases, Events, updates and deletions still worked"
problems: []
