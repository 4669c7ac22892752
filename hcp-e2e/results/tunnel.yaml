---
outcome: "PASSED"
commit: "fe81bf18"
inputs: "e91dc52e72e965eb"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 94
figures:
- "2 nodes started, joined and became ready in 6.6 s"
- "during a rollout of 3 replicas, 0 calls to the nodes failed"
- "0 packets to the nodes bypassed Konnectivity"
problems: []
