---
outcome: "FAILED"
commit: "6e7eb2d6"
inputs: "b8dc4e58a2108322"
date: "2027-01-03"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 866
figures: []
problems:
- "Failed: `recover_emptyUnderCluster_hasAllTenantsWithTheirData`: exit code 1: E0103\
  \ 14:54:12.729284 31252 memcache.go:265] \"Unhandled Error\" err=\"couldn't get\
  \ current server API group list: Get \\\"https://10.203.240.3:6443/api?timeout=32s\\\
  \": dial tcp 10.203.240.3:64..."
