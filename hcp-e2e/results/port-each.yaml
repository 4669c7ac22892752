---
outcome: "PASSED"
commit: "d08259b4"
inputs: "989bd2da7f8bf89d"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 151
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 380 requests failed"
- "the plan refused a port of another namespace"
problems: []
