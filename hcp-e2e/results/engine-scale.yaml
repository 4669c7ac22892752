---
outcome: "FAILED"
commit: "43443eb3"
inputs: "a90cd8f91283ed6b"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 51
figures:
- "the last 500 of 2,000 tenants took 0.78 times as long to create as the first 500,\
  \ and used 1.00 times the heap; planning an unchanged tenant took 1.691 ms (median;\
  \ p99 of CPU time: 3.686 ms)"
problems:
- "Failed: `tenants_twoThousand_costTheSameEach`: Expecting actual: 1.690501 to be\
  \ less than: 1.0"
