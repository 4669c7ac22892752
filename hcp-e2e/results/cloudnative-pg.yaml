---
outcome: "PASSED"
commit: "79fb05c4"
inputs: "159cc0bcf46cbbec"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 536
figures:
- "after the primary was killed, all 966 acknowledged writes were present, and writes\
  \ had paused for at most 34.2 s; the object store held a base backup and 15 WAL\
  \ files"
- "all 4,015 writes were visible in the next list through another replica, at 26 writes/s;\
  \ the slowest list took 29201 ms; 105 calls were retried; a standby took over during\
  \ the run"
- "restoring one tenant to a time between two writes took 96 s and kept only the first\
  \ write; the other tenant was unaffected"
- "specs that differ only in the datastore name ran on PostgreSQL 15, PostgreSQL 18\
  \ and a dedicated etcd"
problems: []
