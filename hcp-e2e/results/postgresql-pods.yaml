---
outcome: "PASSED"
commit: "f3c03f10"
inputs: "abba5857f877dc6d"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 411
figures:
- "all 20,015 writes were visible in the next list through another replica, at 63\
  \ writes/s; the slowest list took 2608 ms; 182 calls were retried; the database\
  \ crashed twice during the run"
problems: []
