---
outcome: "PASSED"
commit: "0b94b384"
inputs: "b2ee1c779129b982"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 20
figures:
- "the last 500 of 2,000 tenants took 0.92 times as long to create as the first 500,\
  \ and used 0.99 times the heap; planning an unchanged tenant took 0.399 ms (median;\
  \ p99 of CPU time: 1.712 ms)"
problems: []
