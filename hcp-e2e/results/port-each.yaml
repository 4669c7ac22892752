---
outcome: "PASSED"
commit: "a433aeb9"
inputs: "5f19c6a342e78c48"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 142
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 424 requests failed"
- "the plan refused a port of another namespace"
problems: []
