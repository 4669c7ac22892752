---
outcome: "PASSED"
commit: "6c45bf16"
inputs: "80f76fd4ce77ac7e"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 175
figures:
- "the tenant reported 20.0 MiB against a quota of 16Mi (0.99 times the size in etcd);\
  \ new objects were rejected, while Leases, Events, updates and deletions still worked"
problems: []
