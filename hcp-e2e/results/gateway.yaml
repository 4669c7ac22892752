---
outcome: "PASSED"
commit: "89cc3999"
inputs: "fa26478148551add"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 238
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 566 requests failed"
- "the plan refused a name of another namespace"
problems: []
