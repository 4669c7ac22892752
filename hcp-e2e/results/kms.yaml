---
outcome: "PASSED"
commit: "d8676543"
inputs: "005bebe39e1e4243"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 406
figures:
- "the numbers of objects in etcd per encryption key were {kms-1=255} after moving\
  \ to KMS and {secretbox-3=256} after moving back; objects were then readable without\
  \ the plugin"
problems: []
