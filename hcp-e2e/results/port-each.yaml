---
outcome: "PASSED"
commit: "dc48bd1e"
inputs: "32ab3b39dc711ddf"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 220
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 566 requests failed"
- "the plan refused a port of another namespace"
problems: []
