---
outcome: "PASSED"
commit: "cbd53bd5"
inputs: "86a0231d312b0374"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 253
figures:
- "adding a node took 1.9 s"
- "a Service was reachable by DNS name, ClusterIP, NodePort and LoadBalancer"
- "a disconnected node became NotReady after 49 s, and Ready 9 s after reconnecting"
- "a frozen node became NotReady after 45 s, and Ready 11 s after thawing"
- "a killed node's load balancer address moved after 1 s; the node became NotReady\
  \ after 54 s, and ran a ready pod 5 s after its restart"
problems: []
