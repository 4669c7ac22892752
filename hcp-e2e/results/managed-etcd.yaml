---
outcome: "PASSED"
commit: "b9247aeb"
inputs: "dd0d3d16d0c4a63a"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 536
figures:
- "the isolation suite passed with 94 attempts"
- "5 tenants lost none of 8014 acknowledged writes while a member was killed, a volume\
  \ was deleted and the certificates were renewed"
- "105 s after a TenantOperation asked for a restore, all tenants had exactly the\
  \ 8066 ConfigMaps of the snapshot, and earlier watches got 410 Gone"
problems: []
