---
outcome: "PASSED"
commit: "13e6c146"
inputs: "672cd9863dc0b40b"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 556
figures:
- "the isolation suite passed with 94 attempts"
- "5 tenants lost none of 8929 acknowledged writes while a member was killed, a volume\
  \ was deleted and the certificates were renewed"
- "71 s after a TenantOperation asked for a restore, all tenants had exactly the 8983\
  \ ConfigMaps of the snapshot, and earlier watches got 410 Gone"
problems: []
