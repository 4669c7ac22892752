---
outcome: "PASSED"
commit: "ffd7c6f7"
inputs: "8d7385b691c3a94a"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 821
figures:
- "the metrics exporter reported PostgreSQL as up, with no collection error"
- "the DataStore's status showed a failing WAL archive 14 s after CloudNativePG reported\
  \ it"
- "after a move from the built-in archive to the plugin, a failed upgrade that was\
  \ rolled back, and an upgrade from PostgreSQL 15 to 18, the tenant was restored\
  \ to a time after the upgrade and to one before all changes, and then deleted"
problems: []
