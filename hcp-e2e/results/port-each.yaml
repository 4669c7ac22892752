---
outcome: "PASSED"
commit: "c5698660"
inputs: "e5e9088419d879db"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 243
figures:
- "in two tenants a node joined, and DNS, `exec` and a client certificate through\
  \ Service `kubernetes` worked"
- "each of 5 tenants accepted only its own client"
- "during a rollout, 0 of 712 requests failed"
- "the plan refused a port of another namespace"
problems: []
