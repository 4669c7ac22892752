---
outcome: "PASSED"
commit: "853380da"
inputs: "61eb7e0c60a01213"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 720
figures:
- "the isolation suite passed with 94 attempts"
- "5 tenants lost none of 12518 acknowledged writes while a member was killed, a volume\
  \ was deleted and the certificates were renewed"
- "93 s after a TenantOperation asked for a restore, all tenants had exactly the 12565\
  \ ConfigMaps of the snapshot, and earlier watches got 410 Gone"
problems: []
