---
outcome: "PASSED"
commit: "fd2c7953"
inputs: "8d0f4b5b729bfe09"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 368
figures:
- "with 300 idle tenants without pods in 3 namespaces, the operator sent 2.0 requests/s\
  \ and used at most 371 MiB of resident memory; after it was killed, a second instance\
  \ repaired 15 tenants within 9 s"
problems: []
