---
outcome: "PASSED"
commit: "69625165"
inputs: "unknown"
date: "2026-11-23"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "a node is added in 2.1 s; DNS, ClusterIP, NodePort, LoadBalancer answer; cut off: noticed in 45 s, back in 1 s; frozen: noticed in 50 s, back in 10 s; killed: address moved in 1 s, noticed in 53 s, back in 75 s"
problems: []
