---
outcome: "PASSED"
commit: "0009c6ea"
inputs: "07913309efaba1af"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 345
figures:
- "all 20,015 writes were visible in the next list through another replica, at 84\
  \ writes/s; the slowest list took 1698 ms; 184 calls were retried; the database\
  \ crashed twice during the run"
problems: []
