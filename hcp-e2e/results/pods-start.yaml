---
outcome: "MISSED_GOAL"
commit: "0d36c42b"
inputs: "97c44ef446265711"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 472
figures:
- "with an own etcd, `/readyz` succeeded after 8.1 s (7.0 to 9.4 s), 1.77 times as\
  \ long as with plain processes, and `awaitReady` returned 1.4 s later"
- "of that, the under cluster took 2.0 s to start etcd and 0.8 s to route to the ready\
  \ API server; without these waits the ratio is 1.12"
- "in a shared etcd, `/readyz` succeeded after 7.8 s (7.1 to 8.0 s), 1.71 times as\
  \ long as with plain processes, and `awaitReady` returned 1.2 s later"
problems:
- "`pods-start.goal-ratio` is 1.77, the goal is 1.3"
- "`pods-start.goal-ratio-shared-etcd` is 1.71, the goal is 1.3"
