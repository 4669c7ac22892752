---
outcome: "PASSED"
commit: "16a3b869"
inputs: "a320b698f62a757e"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 119
figures:
- "for a rollout of 3 replicas behind one address, the plan predicted 0 s of downtime,\
  \ and 0 calls to nodes failed"
problems: []
