---
outcome: "PASSED"
commit: "4d6809d6"
inputs: "4f7a60f5c9697197"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 106
figures:
- "2 nodes started, joined and became ready in 6.8 s"
- "during a rollout of 3 replicas, 0 calls to the nodes failed"
- "0 packets to the nodes bypassed Konnectivity"
problems: []
