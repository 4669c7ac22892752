---
outcome: "PASSED"
commit: "b744df89"
inputs: "48eca16a40181e67"
date: "2027-01-04"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 193
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 514 requests failed"
- "the plan refused a port of another namespace"
problems: []
