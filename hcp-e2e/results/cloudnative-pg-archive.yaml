---
outcome: "PASSED"
commit: "11a78054"
inputs: "57a97310fb0fd22e"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 650
figures:
- "the metrics exporter reported PostgreSQL as up, with no collection error"
- "the DataStore's status showed a failing WAL archive 1 s after CloudNativePG reported\
  \ it"
- "after a move from the built-in archive to the plugin, a failed upgrade that was\
  \ rolled back, and an upgrade from PostgreSQL 15 to 18, the tenant was restored\
  \ to a time after the upgrade and to one before all changes, and then deleted"
problems: []
