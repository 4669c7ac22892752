---
outcome: "PASSED"
commit: "14cbd807"
inputs: "d20e004d1cac4e89"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 248
figures:
- "the numbers of objects in etcd per encryption key were {kms-1=255} after moving\
  \ to KMS and {secretbox-3=256} after moving back; objects were then readable without\
  \ the plugin"
problems: []
