---
outcome: "PASSED"
commit: "3746ae91"
inputs: "ed346375afea843d"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 202
figures:
- "all 20,015 writes were visible in the next list through another replica, at 181\
  \ writes/s; the slowest list took 927 ms; 196 calls were retried; the database crashed\
  \ twice during the run"
problems: []
