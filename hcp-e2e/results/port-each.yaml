---
outcome: "PASSED"
commit: "be983e86"
inputs: "e430f0a5322a28fa"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 220
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 488 requests failed"
- "the plan refused a port of another namespace"
problems: []
