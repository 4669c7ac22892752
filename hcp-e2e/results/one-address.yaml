---
outcome: "PASSED"
commit: "41b759a7"
inputs: "54483c67d0d248b7"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 158
figures:
- "for a rollout of 3 replicas behind one address, the plan predicted 0 s of downtime,\
  \ and 0 calls to nodes failed"
problems: []
