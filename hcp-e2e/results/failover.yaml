---
outcome: "MISSED_GOAL"
commit: "caf7e635"
inputs: "af240352f596daca"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 1663
figures:
- "etcd leader lost: on new connections 26 / 27 / 32 of 440 failed, the last in second\
  \ 10 / 9 / 10; on long-lived connections 29 / 25 / 24 of 440 failed, the last in\
  \ second 9 / 10 / 9"
- "node cut off: on new connections 43 / 39 / 62 of 441 failed, the last in second\
  \ 9 / 10 / 13; on long-lived connections 24 / 71 / 103 of 441 failed, the last in\
  \ second 10 / 44 / 44"
- "node frozen: on new connections 116 / 120 / 113 of 441 failed, the last in second\
  \ 39 / 39 / 39; on long-lived connections 331 / 233 / 128 of 441 failed, the last\
  \ in second 44 / 44 / 39"
- "node killed: on new connections 41 / 49 / 73 of 442 failed, the last in second\
  \ 10 / 37 / 19; on long-lived connections 321 / 193 / 264 of 441 failed, the last\
  \ in second 44 / 44 / 44"
- "API server hangs: on new connections 16 / 29 / 20 of 441 failed, the last in second\
  \ 7 / 7 / 8; on long-lived connections 180 / 45 / 45 of 441 failed, the last in\
  \ second 44 / 44 / 44"
- "no acknowledged write and no watch event was lost"
problems:
- "`failover.goal-seconds` is 13.99, the goal is 12.0"
- "`failover.goal-seconds` is 39.49, the goal is 12.0"
- "`failover.goal-seconds` is 37.02, the goal is 12.0"
