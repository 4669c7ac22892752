---
outcome: "PASSED"
commit: "0a0548eb"
inputs: "173ab286610cb038"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 67
figures:
- "for a rollout of 3 replicas behind one address, the plan predicted 0 s of downtime,\
  \ and 0 calls to nodes failed"
problems: []
