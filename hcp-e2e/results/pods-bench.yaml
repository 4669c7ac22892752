---
outcome: "MISSED_GOAL"
commit: "170f9c44"
inputs: "1177dbe3386327ec"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 660
figures:
- "creating a tenant took 1.08 times as long as applying its manifests at once, with\
  \ at most 1.62 requests per object"
problems:
- "`pods-bench.goal-requests-per-object` is 1.62, the goal is 1.5"
