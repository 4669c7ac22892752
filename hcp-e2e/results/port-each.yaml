---
outcome: "PASSED"
commit: "7049e4f2"
inputs: "4a46bf93eeae5b1b"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 192
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 526 requests failed"
- "the plan refused a port of another namespace"
problems: []
