---
outcome: "PASSED"
commit: "759979af"
inputs: "ec163602ad3c60e6"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 129
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 384 requests failed"
- "the plan refused a port of another namespace"
problems: []
