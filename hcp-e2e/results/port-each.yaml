---
outcome: "PASSED"
commit: "89cc3999"
inputs: "e1b9a9e567752125"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 241
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 610 requests failed"
- "the plan refused a port of another namespace"
problems: []
