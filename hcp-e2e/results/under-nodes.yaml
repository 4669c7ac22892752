---
outcome: "PASSED"
commit: "f433b7b7"
inputs: "82cfa6085e4ae0b7"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 229
figures:
- "adding a node took 1.9 s"
- "a Service was reachable by DNS name, ClusterIP, NodePort and LoadBalancer"
- "a disconnected node became NotReady after 53 s, and Ready 7 s after reconnecting"
- "a frozen node became NotReady after 48 s, and Ready 11 s after thawing"
- "a killed node's load balancer address moved after 1 s; the node became NotReady\
  \ after 44 s, and ran a ready pod 4 s after its restart"
problems: []
