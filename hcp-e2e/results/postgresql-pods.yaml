---
outcome: "PASSED"
commit: "476906df"
inputs: "a55076b3fdd71fcc"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 242
figures:
- "all 20,015 writes were visible in the next list through another replica, at 108\
  \ writes/s; the slowest list took 1298 ms; 180 calls were retried; the database\
  \ crashed twice during the run"
problems: []
