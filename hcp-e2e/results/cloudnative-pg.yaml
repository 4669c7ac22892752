---
outcome: "PASSED"
commit: "170f9c44"
inputs: "9a390190115e5506"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 752
figures:
- "after the primary was killed, all 703 acknowledged writes were present, and writes\
  \ had paused for at most 37.7 s; the object store held a base backup and 14 WAL\
  \ files"
- "all 4,015 writes were visible in the next list through another replica, at 29 writes/s;\
  \ the slowest list took 1993 ms; 79 calls were retried; a standby took over during\
  \ the run"
- "restoring one tenant to a time between two writes took 81 s and kept only the first\
  \ write; the other tenant was unaffected"
- "specs that differ only in the datastore name ran on PostgreSQL 15, PostgreSQL 18\
  \ and a dedicated etcd"
problems: []
