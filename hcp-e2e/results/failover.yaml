---
outcome: "MISSED_GOAL"
commit: "32a4d39e"
inputs: "812b9fdd3c51cb09"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 2597
figures:
- "etcd leader lost: on new connections 32 / 27 / 30 of 443 failed, the last in second\
  \ 10 / 9 / 10; on long-lived connections 25 / 27 / 26 of 442 failed, the last in\
  \ second 10 / 10 / 8"
- "node cut off: on new connections 44 / 37 / 56 of 441 failed, the last in second\
  \ 9 / 10 / 9; on long-lived connections 68 / 73 / 103 of 441 failed, the last in\
  \ second 44 / 43 / 43"
- "node frozen: on new connections 124 / 127 / 284 of 441 failed, the last in second\
  \ 39 / 38 / 54; on long-lived connections 201 / 111 / 160 of 441 failed, the last\
  \ in second 44 / 39 / 54"
- "node killed: on new connections 46 / 45 / 68 of 443 failed, the last in second\
  \ 9 / 10 / 16; on long-lived connections 26 / 68 / 244 of 442 failed, the last in\
  \ second 9 / 43 / 44"
- "API server hangs: on new connections 16 / 21 / 20 of 441 failed, the last in second\
  \ 7 / 8 / 7; on long-lived connections 0 / 45 / 180 of 440 failed, the last in second\
  \ 0 / 44 / 44"
- "no acknowledged write and no watch event was lost"
problems:
- "`failover.goal-seconds` is 54.99, the goal is 12.0"
- "`failover.goal-seconds` is 16.03, the goal is 12.0"
