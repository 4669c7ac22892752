---
outcome: "PASSED"
commit: "6cb890de"
inputs: "6a60e3fd48da05eb"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 278
figures:
- "adding a node took 1.8 s"
- "a Service was reachable by DNS name, ClusterIP, NodePort and LoadBalancer"
- "a disconnected node became NotReady after 41 s, and Ready 3 s after reconnecting"
- "a frozen node became NotReady after 51 s, and Ready 11 s after thawing"
- "a killed node's load balancer address moved after 4 s; the node became NotReady\
  \ after 44 s, and ran a ready pod 70 s after its restart"
problems: []
