---
outcome: "PASSED"
commit: "990d79ed"
inputs: "756b669e4e484f95"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 598
figures:
- "the isolation suite passed with 94 attempts"
- "5 tenants lost none of 9145 acknowledged writes while a member was killed, a volume\
  \ was deleted and the certificates were renewed"
- "87 s after a TenantOperation asked for a restore, all tenants had exactly the 9196\
  \ ConfigMaps of the snapshot, and earlier watches got 410 Gone"
problems: []
