---
outcome: "PASSED"
commit: "dc8519e0"
inputs: "unknown"
date: "2026-12-20"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "primary killed: all 483 acknowledged writes are there, the longest pause was 36.8 s; a base backup and 14 files of log in the object store; 4,015 writes, each listed through another replica: 0 stale; 19/s; slowest 30665 ms; 91 calls made again, while a standby took over; one tenant back at a moment between two writes after 106 s: the first is there, the second is not; its neighbour is as it was; one description, changed by one line, is served from PostgreSQL 15, PostgreSQL 18 and an etcd of its own"
problems: []
