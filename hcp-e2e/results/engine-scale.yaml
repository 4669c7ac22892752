---
outcome: "PASSED"
commit: "7bbbfee3"
inputs: "a32054943fd34639"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 27
figures:
- "the last 500 of 2,000 tenants took 0.52 times as long to create as the first 500,\
  \ and used 0.98 times the heap; planning an unchanged tenant took 0.668 ms (median;\
  \ p99 of CPU time: 0.791 ms)"
problems: []
