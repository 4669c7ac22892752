---
outcome: "PASSED"
commit: "7bbbfee3"
inputs: "900a01b00172a145"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 163
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 430 requests failed"
- "the plan refused a port of another namespace"
problems: []
