---
outcome: "MISSED_GOAL"
commit: "c40d4d85"
inputs: "98863f3409650170"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 2378
figures:
- "etcd leader lost: on new connections 31 / 28 / 27 of 441 failed, the last in second\
  \ 10 / 10 / 10; on long-lived connections 24 / 29 / 26 of 441 failed, the last in\
  \ second 10 / 10 / 9"
- "node cut off: on new connections 40 / 35 / 66 of 441 failed, the last in second\
  \ 35 / 10 / 16; on long-lived connections 277 / 276 / 249 of 440 failed, the last\
  \ in second 44 / 44 / 44"
- "node frozen: on new connections 110 / 119 / 119 of 441 failed, the last in second\
  \ 39 / 39 / 38; on long-lived connections 140 / 104 / 147 of 441 failed, the last\
  \ in second 43 / 39 / 37"
- "node killed: on new connections 45 / 37 / 68 of 441 failed, the last in second\
  \ 10 / 54 / 15; on long-lived connections 69 / 29 / 220 of 440 failed, the last\
  \ in second 44 / 9 / 44"
- "API server hangs: on new connections 26 / 15 / 24 of 441 failed, the last in second\
  \ 7 / 7 / 7; on long-lived connections 45 / 135 / 225 of 441 failed, the last in\
  \ second 44 / 44 / 44"
- "no acknowledged write and no watch event was lost"
problems:
- "`failover.goal-seconds` is 35.96, the goal is 12.0"
- "`failover.goal-seconds` is 39.75, the goal is 12.0"
- "`failover.goal-seconds` is 54.54, the goal is 12.0"
