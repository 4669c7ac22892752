---
outcome: "PASSED"
commit: "d3f5687f"
inputs: "818b8c5dcdd38924"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 680
figures:
- "the operator adopted the tenant, handed it back unchanged, and adopted and confirmed\
  \ it"
- "one TenantOperation upgraded three tenants in waves of one and two"
problems: []
