---
outcome: "PASSED"
commit: "f17f552e"
inputs: "5a8171d3f45f30e3"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 570
figures:
- "the operator adopted the tenant, handed it back unchanged, and adopted and confirmed\
  \ it"
- "one TenantOperation upgraded three tenants in waves of one and two"
problems: []
