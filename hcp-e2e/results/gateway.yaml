---
outcome: "PASSED"
commit: "9b0eeb93"
inputs: "15af3a30192baa6b"
date: "2027-01-04"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 356
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 528 requests failed"
- "the plan refused a name of another namespace"
- "a JVM was killed at step `await routes` of a sixth tenant, and the next JVM finished\
  \ the creation"
problems: []
