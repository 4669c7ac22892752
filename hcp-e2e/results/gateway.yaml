---
outcome: "PASSED"
commit: "4c9490d4"
inputs: "2a6576fa7eb87ba3"
date: "2027-01-10"
hardware: "2 cores (Intel Xeon Processor), 24 GiB"
seconds: 517
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 600 requests failed"
- "the plan refused a name of another namespace"
- "a JVM was killed at step `await routes` of a sixth tenant, and the next JVM finished\
  \ the creation"
problems: []
