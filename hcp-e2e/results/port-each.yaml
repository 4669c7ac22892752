---
outcome: "PASSED"
commit: "50af8056"
inputs: "29679a7ca9b4ce5e"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 170
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 400 requests failed"
- "the plan refused a port of another namespace"
problems: []
