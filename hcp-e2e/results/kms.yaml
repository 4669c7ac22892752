---
outcome: "PASSED"
commit: "679d7582"
inputs: "e146935ec7acbc08"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 213
figures:
- "the numbers of objects in etcd per encryption key were {kms-1=255} after moving\
  \ to KMS and {secretbox-3=256} after moving back; objects were then readable without\
  \ the plugin"
problems: []
