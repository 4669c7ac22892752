---
outcome: "MISSED_GOAL"
commit: "6dfb2ea5"
inputs: "7b9852e233ed5717"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 351
figures:
- "the last 500 of 2,000 tenants took 0.85 times as long to create as the first 500,\
  \ and used 1.01 times the heap; the p99 of a plan's CPU time was 2.02 ms"
- "planning an unchanged tenant took 1.56 ms (1.47 to 1.58 ms), 1.15 times as long\
  \ as with the earlier commit, which took 1.35 ms (1.31 to 1.38 ms)"
problems:
- "`engine-scale.goal-plan-millis` is 1.56, the goal is 1.0"
