---
outcome: "FAILED"
commit: "ffe20db8"
inputs: "485b99e8315193e8"
date: "2027-01-04"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 350
figures:
- "adding a node took 1.5 s"
- "a Service was reachable by DNS name, ClusterIP, NodePort and LoadBalancer"
- "a disconnected node became NotReady after 46 s, and Ready 0 s after reconnecting"
- "a frozen node became NotReady after 49 s, and Ready 11 s after thawing"
problems:
- "Failed: `killed_started_comesBack`: Condition with Lambda expression in io.hcp.e2e.nightly.under.UnderNodesE2E\
  \ was not fulfilled within 2 minutes."
