---
outcome: "MISSED_GOAL"
commit: "48c4a6d6"
inputs: "bc5869a3a421636c"
date: "2027-01-04"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 1571
figures:
- "etcd leader lost: on new connections 30 / 25 / 29 of 441 failed, the last in second\
  \ 10 / 10 / 11; on long-lived connections 30 / 38 / 31 of 441 failed, the last in\
  \ second 8 / 10 / 10"
- "node cut off: on new connections 44 / 55 / 61 of 441 failed, the last in second\
  \ 9 / 28 / 14; on long-lived connections 64 / 112 / 76 of 441 failed, the last in\
  \ second 44 / 32 / 15"
- "node frozen: on new connections 119 / 119 / 117 of 441 failed, the last in second\
  \ 39 / 37 / 38; on long-lived connections 109 / 263 / 189 of 441 failed, the last\
  \ in second 39 / 44 / 39"
- "node killed: on new connections 47 / 49 / 62 of 442 failed, the last in second\
  \ 10 / 10 / 13; on long-lived connections 155 / 151 / 82 of 441 failed, the last\
  \ in second 44 / 44 / 15"
- "API server hangs: on new connections 21 / 24 / 22 of 440 failed, the last in second\
  \ 8 / 9 / 8; on long-lived connections 45 / 315 / 225 of 440 failed, the last in\
  \ second 44 / 44 / 44"
- "no acknowledged write and no watch event was lost"
problems:
- "`failover.goal-seconds` is 28.36, the goal is 12.0"
- "`failover.goal-seconds` is 39.49, the goal is 12.0"
- "`failover.goal-seconds` is 13.91, the goal is 12.0"
