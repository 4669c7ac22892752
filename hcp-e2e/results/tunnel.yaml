---
outcome: "PASSED"
commit: "22f78538"
inputs: "2b232558f6dd1291"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 456
figures:
- "2 nodes started, joined and became ready in 13.2 s"
- "during a rollout of 3 replicas, 0 calls to the nodes failed"
- "0 packets to the nodes bypassed Konnectivity"
problems: []
