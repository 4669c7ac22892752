---
outcome: "PASSED"
commit: "4be25016"
inputs: "ad0819333417cadd"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 242
figures:
- "the numbers of objects in etcd per encryption key were {kms-1=255} after moving\
  \ to KMS and {secretbox-3=256} after moving back; objects were then readable without\
  \ the plugin"
problems: []
