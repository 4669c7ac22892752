---
outcome: "PASSED"
commit: "5a44ddb2"
inputs: "0220360b10da593b"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 170
figures:
- "2 nodes started, joined and became ready in 13.5 s"
- "during a rollout of 3 replicas, 0 calls to the nodes failed"
- "0 packets to the nodes bypassed Konnectivity"
problems: []
