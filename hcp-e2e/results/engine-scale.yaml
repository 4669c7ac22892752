---
outcome: "FAILED"
commit: "06296a0a"
inputs: "6e4999e0c1314c43"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 54
figures:
- "the last 500 of 2,000 tenants took 0.90 times as long to create as the first 500,\
  \ and used 1.01 times the heap; planning an unchanged tenant took 1.944 ms (median;\
  \ p99 of CPU time: 2.784 ms)"
problems:
- "Failed: `tenants_twoThousand_costTheSameEach`: Expecting actual: 1.943654 to be\
  \ less than: 1.0"
