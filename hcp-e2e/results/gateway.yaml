---
outcome: "PASSED"
commit: "d643e66a"
inputs: "f6f756d8194fa3c9"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 231
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 622 requests failed"
- "the plan refused a name of another namespace"
problems: []
