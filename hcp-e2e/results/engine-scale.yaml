---
outcome: "PASSED"
commit: "a23dd7f9"
inputs: "180544008c324670"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 23
figures:
- "the last 500 of 2,000 tenants took 0.74 times as long to create as the first 500,\
  \ and used 1.00 times the heap; planning an unchanged tenant took 0.578 ms (median;\
  \ p99 of CPU time: 0.942 ms)"
problems: []
