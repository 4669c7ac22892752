---
outcome: "PASSED"
commit: "0f7400a0"
inputs: "31d0b73aae020ad3"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 815
figures:
- "the metrics exporter reported PostgreSQL as up, with no collection error"
- "the DataStore's status showed a failing WAL archive 8 s after CloudNativePG reported\
  \ it"
- "after a move from the built-in archive to the plugin, a failed upgrade that was\
  \ rolled back, and an upgrade from PostgreSQL 15 to 18, the tenant was restored\
  \ to a time after the upgrade and to one before all changes, and then deleted"
problems: []
