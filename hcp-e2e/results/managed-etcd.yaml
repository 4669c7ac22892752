---
outcome: "PASSED"
commit: "efddc17f"
inputs: "b870aee8e9fcfa22"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 401
figures:
- "the isolation suite passed with 94 attempts"
- "5 tenants lost none of 13510 acknowledged writes while a member was killed, a volume\
  \ was deleted and the certificates were renewed"
- "51 s after a TenantOperation asked for a restore, all tenants had exactly the 13555\
  \ ConfigMaps of the snapshot, and earlier watches got 410 Gone"
problems: []
