---
outcome: "MISSED_GOAL"
commit: "5216d699"
inputs: "414cb67012e09c5e"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 2447
figures:
- "etcd leader lost: on new connections 27 / 24 / 26 of 441 failed, the last in second\
  \ 10 / 10 / 10; on long-lived connections 27 / 34 / 30 of 441 failed, the last in\
  \ second 9 / 10 / 9"
- "node cut off: on new connections 43 / 39 / 64 of 441 failed, the last in second\
  \ 9 / 10 / 15; on long-lived connections 194 / 25 / 337 of 441 failed, the last\
  \ in second 44 / 9 / 44"
- "node frozen: on new connections 129 / 125 / 125 of 441 failed, the last in second\
  \ 39 / 38 / 39; on long-lived connections 195 / 131 / 131 of 441 failed, the last\
  \ in second 44 / 44 / 39"
- "node killed: on new connections 40 / 41 / 49 of 441 failed, the last in second\
  \ 10 / 10 / 10; on long-lived connections 148 / 154 / 91 of 441 failed, the last\
  \ in second 44 / 44 / 36"
- "API server hangs: on new connections 19 / 20 / 25 of 440 failed, the last in second\
  \ 6 / 9 / 7; on long-lived connections 45 / 0 / 180 of 440 failed, the last in second\
  \ 44 / 0 / 44"
- "no acknowledged write and no watch event was lost"
problems:
- "`failover.goal-seconds` is 15.98, the goal is 12.0"
- "`failover.goal-seconds` is 39.74, the goal is 12.0"
