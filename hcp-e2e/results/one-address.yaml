---
outcome: "PASSED"
commit: "759b3341"
inputs: "c61d1efb79a625cb"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 105
figures:
- "for a rollout of 3 replicas behind one address, the plan predicted 0 s of downtime,\
  \ and 0 calls to nodes failed"
problems: []
