---
outcome: "MISSED_GOAL"
commit: "e0170321"
inputs: "5960c16614289294"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 2117
figures:
- "etcd leader lost: on new connections 23 / 29 / 34 of 445 failed, the last in second\
  \ 10 / 11 / 10; on long-lived connections 32 / 31 / 26 of 445 failed, the last in\
  \ second 10 / 10 / 10"
- "node cut off: on new connections 41 / 40 / 67 of 441 failed, the last in second\
  \ 8 / 10 / 53; on long-lived connections 274 / 73 / 218 of 440 failed, the last\
  \ in second 44 / 44 / 44"
- "node frozen: on new connections 184 / 96 / 124 of 441 failed, the last in second\
  \ 43 / 39 / 39; on long-lived connections 240 / 120 / 225 of 441 failed, the last\
  \ in second 44 / 38 / 39"
- "node killed: on new connections 41 / 42 / 67 of 441 failed, the last in second\
  \ 48 / 10 / 42; on long-lived connections 74 / 275 / 110 of 440 failed, the last\
  \ in second 44 / 44 / 44"
- "API server hangs: on new connections 25 / 20 / 21 of 441 failed, the last in second\
  \ 7 / 6 / 7; on long-lived connections 135 / 0 / 0 of 441 failed, the last in second\
  \ 44 / 0 / 0"
- "no acknowledged write and no watch event was lost"
problems:
- "`failover.goal-seconds` is 53.12, the goal is 12.0"
- "`failover.goal-seconds` is 43.50, the goal is 12.0"
- "`failover.goal-seconds` is 48.88, the goal is 12.0"
