---
outcome: "PASSED"
commit: "ab7c0178"
inputs: "047ca4649fb261f8"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 491
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 456 requests failed"
- "the plan refused a name of another namespace"
- "a JVM was killed at step `await routes` of a sixth tenant, and the next JVM finished\
  \ the creation"
problems: []
