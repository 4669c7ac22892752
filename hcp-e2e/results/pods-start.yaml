---
outcome: "FAILED"
commit: "3c37e258"
inputs: "4371b80c87f14207"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 358
figures:
- "with an own etcd, `/readyz` succeeded after 6.0 s (5.8 to 6.6 s), 2.12 times as\
  \ long as with plain processes, and `awaitReady` returned 0.7 s later"
- "of that, the under cluster took 1.7 s to start etcd and 1.0 s to route to the ready\
  \ API server; without these waits the ratio is 1.24"
- "in a shared etcd, `/readyz` succeeded after 5.2 s (4.1 to 5.6 s), 1.84 times as\
  \ long as with plain processes, and `awaitReady` returned 0.9 s later"
problems:
- "Failed: `apply_comparedWithPlainProcesses`: Expecting actual: 2.1202029532074005\
  \ to be less than or equal to: 2.0"
- "`pods-start.goal-ratio` is 2.12, the goal is 1.3"
- "`pods-start.goal-ratio-shared-etcd` is 1.84, the goal is 1.3"
