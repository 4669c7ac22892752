---
outcome: "PASSED"
commit: "9cc97fe6"
inputs: "bcc58b812c6cb86d"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 138
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 390 requests failed"
- "the plan refused a port of another namespace"
problems: []
