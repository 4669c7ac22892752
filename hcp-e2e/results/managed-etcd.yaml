---
outcome: "PASSED"
commit: "bfd162d9"
inputs: "acfe729070e7355d"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 574
figures:
- "the isolation suite passed with 94 attempts"
- "5 tenants lost none of 9284 acknowledged writes while a member was killed, a volume\
  \ was deleted and the certificates were renewed"
- "89 s after a TenantOperation asked for a restore, all tenants had exactly the 9335\
  \ ConfigMaps of the snapshot, and earlier watches got 410 Gone"
problems: []
