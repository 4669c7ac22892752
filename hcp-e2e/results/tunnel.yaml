---
outcome: "PASSED"
commit: "e955dcc4"
inputs: "d30a69dd3a080552"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 230
figures:
- "2 nodes started, joined and became ready in 6.9 s"
- "during a rollout of 3 replicas, 0 calls to the nodes failed"
- "0 packets to the nodes bypassed Konnectivity"
problems: []
