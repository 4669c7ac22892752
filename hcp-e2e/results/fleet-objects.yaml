---
outcome: "PASSED"
commit: "6bfbf27d"
inputs: "4dd02dd6b4e0e44a"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 565
figures:
- "the operator adopted the tenant, handed it back unchanged, and adopted and confirmed\
  \ it"
- "one TenantOperation upgraded three tenants in waves of one and two"
problems: []
