---
outcome: "FAILED"
commit: "8c8fbb2c"
inputs: "79106ae92319156d"
date: "2027-01-04"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 339
figures:
- "adding a node took 2.1 s"
- "a Service was reachable by DNS name, ClusterIP, NodePort and LoadBalancer"
- "a frozen node became NotReady after 47 s, and Ready 11 s after thawing"
- "a killed node's load balancer address moved after 4 s; the node became NotReady\
  \ after 49 s, and ran a ready pod 70 s after its restart"
problems:
- "Failed: `cutOff_reconnected_comesBack`: expected: 0 but was: 1"
