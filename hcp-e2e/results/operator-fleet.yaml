---
outcome: "PASSED"
commit: "6b93f5a5"
inputs: "33dbad7c1411166a"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 389
figures:
- "with 300 idle tenants without pods in 3 namespaces, the operator sent 2.0 requests/s\
  \ and used at most 469 MiB of resident memory; after it was killed, a second instance\
  \ repaired 15 tenants within 10 s"
problems: []
