---
outcome: "PASSED"
commit: "9cc97fe6"
inputs: "d8aa90379fe1022c"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 356
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 426 requests failed"
- "the plan refused a name of another namespace"
- "a JVM was killed at step `await routes` of a sixth tenant, and the next JVM finished\
  \ the creation"
problems: []
