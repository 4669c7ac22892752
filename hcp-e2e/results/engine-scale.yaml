---
outcome: "PASSED"
commit: "28870082"
inputs: "8af549d45fcb23b8"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 23
figures:
- "the last 500 of 2,000 tenants took 0.78 times as long to create as the first 500,\
  \ and used 1.00 times the heap; planning an unchanged tenant took 0.656 ms (median;\
  \ p99 of CPU time: 0.947 ms)"
problems: []
