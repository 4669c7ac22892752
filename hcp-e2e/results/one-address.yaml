---
outcome: "PASSED"
commit: "74db71d5"
inputs: "3628a0309da1b9db"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 133
figures:
- "for a rollout of 3 replicas behind one address, the plan predicted 0 s of downtime,\
  \ and 0 calls to nodes failed"
problems: []
