---
outcome: "MISSED_GOAL"
commit: "5c1dd5dc"
inputs: "5872585f26b1dd06"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 603
figures:
- "creating a tenant took 1.09 times as long as applying its manifests at once, with\
  \ at most 1.67 requests per object"
problems:
- "`pods-bench.goal-requests-per-object` is 1.67, the goal is 1.5"
