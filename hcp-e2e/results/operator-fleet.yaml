---
outcome: "PASSED"
commit: "19fc98cb"
inputs: "478402818972f9ec"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 394
figures:
- "with 300 idle tenants without pods in 3 namespaces, the operator sent 1.9 requests/s\
  \ and used at most 460 MiB of resident memory; after it was killed, a second instance\
  \ repaired 15 tenants within 10 s"
problems: []
