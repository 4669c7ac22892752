---
outcome: "FAILED"
commit: "f144ddb1"
inputs: "b8dc4e58a2108322"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 1145
figures: []
problems:
- "Failed: `recover_emptyUnderCluster_hasAllTenantsWithTheirData`: Deployment west0\
  \ was not ready within PT10M: kube-apiserver in pod west0-7fd894c854-5dqpp exited\
  \ 5 times, most recently with exit code 1. Remedy: check its log: kubectl logs west0-7fd894c854-5dqpp\
  \ -c ..."
