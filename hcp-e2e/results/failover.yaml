---
outcome: "MISSED_GOAL"
commit: "ed55dfbd"
inputs: "2f65c727b841fe25"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 2201
figures:
- "etcd leader lost: on new connections 30 / 31 / 22 of 441 failed, the last in second\
  \ 10 / 10 / 9; on long-lived connections 32 / 28 / 34 of 441 failed, the last in\
  \ second 10 / 10 / 10"
- "node cut off: on new connections 45 / 48 / 75 of 441 failed, the last in second\
  \ 9 / 10 / 16; on long-lived connections 68 / 140 / 103 of 441 failed, the last\
  \ in second 43 / 54 / 37"
- "node frozen: on new connections 123 / 261 / 126 of 441 failed, the last in second\
  \ 38 / 51 / 39; on long-lived connections 262 / 268 / 206 of 441 failed, the last\
  \ in second 44 / 53 / 38"
- "node killed: on new connections 42 / 51 / 74 of 442 failed, the last in second\
  \ 10 / 10 / 16; on long-lived connections 110 / 151 / 214 of 441 failed, the last\
  \ in second 44 / 44 / 44"
- "API server hangs: on new connections 19 / 15 / 17 of 440 failed, the last in second\
  \ 9 / 8 / 7; on long-lived connections 45 / 180 / 45 of 440 failed, the last in\
  \ second 44 / 44 / 44"
- "no acknowledged write and no watch event was lost"
problems:
- "`failover.goal-seconds` is 16.24, the goal is 12.0"
- "`failover.goal-seconds` is 51.37, the goal is 12.0"
- "`failover.goal-seconds` is 16.14, the goal is 12.0"
