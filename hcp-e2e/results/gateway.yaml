---
outcome: "PASSED"
commit: "8e5a387a"
inputs: "728baff9eca5a843"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 252
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 374 requests failed"
- "the plan refused a name of another namespace"
- "a JVM was killed at step `await routes` of a sixth tenant, and the next JVM finished\
  \ the creation"
problems: []
