---
outcome: "PASSED"
commit: "27d58777"
inputs: "0df6383e480f26a8"
date: "2027-01-04"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 271
figures:
- "adding a node took 1.7 s"
- "a Service was reachable by DNS name, ClusterIP, NodePort and LoadBalancer"
- "a disconnected node became NotReady after 89 s, and Ready 1 s after reconnecting"
- "a frozen node became NotReady after 51 s, and Ready 10 s after thawing"
- "a killed node's load balancer address moved after 1 s; the node became NotReady\
  \ after 49 s, and ran a ready pod 4 s after its restart"
problems: []
