---
outcome: "PASSED"
commit: "f61e11a3"
inputs: "92cc96fc6ed30a1a"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 271
figures:
- "the numbers of objects in etcd per encryption key were {kms-1=255} after moving\
  \ to KMS and {secretbox-3=256} after moving back; objects were then readable without\
  \ the plugin"
problems: []
