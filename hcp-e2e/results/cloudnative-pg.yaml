---
outcome: "PASSED"
commit: "0f8c5514"
inputs: "e2d22f11bf24ee96"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 772
figures:
- "after the primary was killed, all 557 acknowledged writes were present, and writes\
  \ had paused for at most 37.1 s; the object store held a base backup and 14 WAL\
  \ files"
- "all 4,015 writes were visible in the next list through another replica, at 23 writes/s;\
  \ the slowest list took 27234 ms; 111 calls were retried; a standby took over during\
  \ the run"
- "restoring one tenant to a time between two writes took 76 s and kept only the first\
  \ write; the other tenant was unaffected"
- "specs that differ only in the datastore name ran on PostgreSQL 15, PostgreSQL 18\
  \ and a dedicated etcd"
problems: []
