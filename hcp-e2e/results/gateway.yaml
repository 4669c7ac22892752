---
outcome: "PASSED"
commit: "c5698660"
inputs: "1f9dc093cd49ee3e"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 463
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 942 requests failed"
- "the plan refused a name of another namespace"
problems: []
