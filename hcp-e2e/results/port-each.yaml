---
outcome: "PASSED"
commit: "f7f9009e"
inputs: "2ad0e27406975968"
date: "2027-01-10"
hardware: "2 cores (Intel Xeon Processor), 24 GiB"
seconds: 183
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 516 requests failed"
- "the plan refused a port of another namespace"
problems: []
