---
outcome: "FAILED"
commit: "84dfaf9a"
inputs: "ae3d586e189a26bf"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 77
figures: []
problems:
- "Failed: `recover_emptyUnderCluster_hasAllTenantsWithTheirData`: exit code 1: E0108\
  \ 13:08:36.843619 1625 memcache.go:265] \"Unhandled Error\" err=\"couldn't get current\
  \ server API group list: Get \\\"https://10.100.203.0:6443/api?timeout=32s\\\":\
  \ dial tcp 10.100.203.0:644..."
