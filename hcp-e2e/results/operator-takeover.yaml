---
outcome: "PASSED"
commit: "a1ce7384"
inputs: "4010067b27baaa5a"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 599
figures:
- "none of the 6 pods of 2 tenants restarted; the operator wrote 28 objects inside\
  \ the tenants, all listed in the plan, and in the under cluster it changed only\
  \ the metadata of each tenant's CA Secret"
problems: []
