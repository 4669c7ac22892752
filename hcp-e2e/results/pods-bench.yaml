---
outcome: "MISSED_GOAL"
commit: "fc25a9da"
inputs: "aa6cd10b89ffdd77"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 602
figures:
- "creating a tenant took 0.93 times as long as applying its manifests at once, with\
  \ at most 1.67 requests per object"
problems:
- "`pods-bench.goal-requests-per-object` is 1.67, the goal is 1.5"
