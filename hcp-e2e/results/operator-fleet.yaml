---
outcome: "PASSED"
commit: "1ec125de"
inputs: "d11ad7e7d4108b15"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 428
figures:
- "with 300 idle tenants without pods in 3 namespaces, the operator sent 2.0 requests/s\
  \ and used at most 396 MiB of resident memory; after it was killed, a second instance\
  \ repaired 15 tenants within 12 s"
problems: []
