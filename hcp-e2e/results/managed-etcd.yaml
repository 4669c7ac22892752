---
outcome: "PASSED"
commit: "a8f92d6a"
inputs: "0f064425c74712a5"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 503
figures:
- "the isolation suite passed with 94 attempts"
- "5 tenants lost none of 15859 acknowledged writes while a member was killed, a volume\
  \ was deleted and the certificates were renewed"
- "53 s after a TenantOperation asked for a restore, all tenants had exactly the 15904\
  \ ConfigMaps of the snapshot, and earlier watches got 410 Gone"
problems: []
