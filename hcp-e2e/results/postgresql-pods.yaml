---
outcome: "PASSED"
commit: "d8676543"
inputs: "8ab51ad7babc1698"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 705
figures:
- "all 20,015 writes were visible in the next list through another replica, at 35\
  \ writes/s; the slowest list took 3142 ms; 91 calls were retried; the database crashed\
  \ twice during the run"
problems: []
