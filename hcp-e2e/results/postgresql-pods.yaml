---
outcome: "PASSED"
commit: "5675ed32"
inputs: "384220683d22a378"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 198
figures:
- "all 20,015 writes were visible in the next list through another replica, at 124\
  \ writes/s; the slowest list took 824 ms; 134 calls were retried; the database crashed\
  \ twice during the run"
problems: []
