---
outcome: "PASSED"
commit: "4a87308a"
inputs: "0060efa5cb411174"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 19
figures:
- "the last 500 of 2,000 tenants took 0.90 times as long to create as the first 500,\
  \ and used 1.00 times the heap; planning an unchanged tenant took 0.616 ms (median;\
  \ p99 of CPU time: 1.168 ms)"
problems: []
