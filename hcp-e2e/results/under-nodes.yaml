---
outcome: "PASSED"
commit: "cbae7095"
inputs: "8e57770cc46a5d46"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 211
figures:
- "adding a node took 1.2 s"
- "a Service was reachable by DNS name, ClusterIP, NodePort and LoadBalancer"
- "a disconnected node became NotReady after 45 s, and Ready 0 s after reconnecting"
- "a frozen node became NotReady after 52 s, and Ready 0 s after thawing"
- "a killed node's load balancer address moved after 1 s; the node became NotReady\
  \ after 49 s, and ran a ready pod 3 s after its restart"
problems: []
