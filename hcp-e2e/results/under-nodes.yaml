---
outcome: "PASSED"
commit: "d8de51f9"
inputs: "1c3060a056b210b5"
date: "2027-01-04"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 222
figures:
- "adding a node took 1.9 s"
- "a Service was reachable by DNS name, ClusterIP, NodePort and LoadBalancer"
- "a disconnected node became NotReady after 42 s, and Ready 2 s after reconnecting"
- "a frozen node became NotReady after 51 s, and Ready 11 s after thawing"
- "a killed node's load balancer address moved after 1 s; the node became NotReady\
  \ after 49 s, and ran a ready pod 4 s after its restart"
problems: []
