---
outcome: "PASSED"
commit: "72b92398"
inputs: "46536e885c9d4ab5"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 22
figures:
- "the last 500 of 2,000 tenants took 0.82 times as long to create as the first 500,\
  \ and used 1.00 times the heap; planning an unchanged tenant took 0.648 ms (median;\
  \ p99 of CPU time: 0.931 ms)"
problems: []
