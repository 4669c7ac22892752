---
outcome: "PASSED"
commit: "8ba15a56"
inputs: "987fc13526fa9978"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 1090
figures:
- "the operator adopted the tenant, handed it back unchanged, and adopted and confirmed\
  \ it"
- "one TenantOperation upgraded three tenants in waves of one and two"
problems: []
