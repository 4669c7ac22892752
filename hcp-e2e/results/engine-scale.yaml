---
outcome: "PASSED"
commit: "376ec8c9"
inputs: "f256d1af8a1ecaa9"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 39
figures:
- "the last 500 of 2,000 tenants took 0.74 times as long to create as the first 500,\
  \ and used 1.02 times the heap; planning an unchanged tenant took 0.746 ms (median;\
  \ p99 of CPU time: 2.209 ms)"
problems: []
