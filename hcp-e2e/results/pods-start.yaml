---
outcome: "FAILED"
commit: "2adf826c"
inputs: "2c4c049d9f7d31cd"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 399
figures:
- "with an own etcd, `/readyz` succeeded after 6.9 s (6.0 to 8.1 s), 2.12 times as\
  \ long as with plain processes, and `awaitReady` returned 0.6 s later"
- "of that, the under cluster took 1.8 s to start etcd and 0.9 s to route to the ready\
  \ API server; without these waits the ratio is 1.20"
- "in a shared etcd, `/readyz` succeeded after 6.0 s (4.5 to 6.6 s), 1.78 times as\
  \ long as with plain processes, and `awaitReady` returned 1.0 s later"
problems:
- "Failed: `apply_comparedWithPlainProcesses`: Expecting actual: 2.1191615958351586\
  \ to be less than or equal to: 2.0"
- "`pods-start.goal-ratio` is 2.12, the goal is 1.3"
- "`pods-start.goal-ratio-shared-etcd` is 1.78, the goal is 1.3"
