---
outcome: "FAILED"
commit: "c40d4d85"
inputs: "87b8d34bbb277d16"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 447
figures:
- "with an own etcd, `/readyz` succeeded after 8.3 s (7.0 to 9.4 s), 2.08 times as\
  \ long as with plain processes, and `awaitReady` returned 1.9 s later"
- "of that, the under cluster took 2.1 s to start etcd and 0.7 s to route to the ready\
  \ API server; without these waits the ratio is 1.41"
- "in a shared etcd, `/readyz` succeeded after 6.6 s (5.6 to 7.1 s), 1.78 times as\
  \ long as with plain processes, and `awaitReady` returned 1.2 s later"
problems:
- "Failed: `apply_comparedWithPlainProcesses`: Expecting actual: 2.0758165098851267\
  \ to be less than or equal to: 2.0"
- "`pods-start.goal-ratio` is 2.08, the goal is 1.3"
- "`pods-start.goal-ratio-shared-etcd` is 1.78, the goal is 1.3"
