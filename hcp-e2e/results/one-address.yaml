---
outcome: "PASSED"
commit: "bd3f4d06"
inputs: "5c8b78435b33458f"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 181
figures:
- "for a rollout of 3 replicas behind one address, the plan predicted 0 s of downtime,\
  \ and 0 calls to nodes failed"
problems: []
