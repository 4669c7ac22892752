---
outcome: "PASSED"
commit: "c479568b"
inputs: "6b8fb3555e05a242"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 19
figures:
- "the last 500 of 2,000 tenants took 0.98 times as long to create as the first 500,\
  \ and used 1.01 times the heap; planning an unchanged tenant took 0.577 ms (median;\
  \ p99 of CPU time: 0.694 ms)"
problems: []
