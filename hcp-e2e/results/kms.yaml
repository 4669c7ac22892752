---
outcome: "PASSED"
commit: "a8820874"
inputs: "426738ff76fea078"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 271
figures:
- "the numbers of objects in etcd per encryption key were {kms-1=255} after moving\
  \ to KMS and {secretbox-3=256} after moving back; objects were then readable without\
  \ the plugin"
problems: []
