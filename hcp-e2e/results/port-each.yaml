---
outcome: "PASSED"
commit: "d643e66a"
inputs: "4c2a8ebeb490757c"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 204
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 556 requests failed"
- "the plan refused a port of another namespace"
problems: []
