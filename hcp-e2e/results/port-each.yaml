---
outcome: "PASSED"
commit: "5a759723"
inputs: "11fa7d1ba7e9608e"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 178
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 490 requests failed"
- "the plan refused a port of another namespace"
problems: []
