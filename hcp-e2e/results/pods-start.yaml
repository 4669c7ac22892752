---
outcome: "FAILED"
commit: "59064b9e"
inputs: "bf2b9fa0f20d2b09"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 398
figures:
- "with an own etcd, `/readyz` succeeded after 6.9 s (6.0 to 7.2 s), 2.10 times as\
  \ long as with plain processes, and `awaitReady` returned 1.1 s later"
- "of that, the under cluster took 1.8 s to start etcd and 0.8 s to route to the ready\
  \ API server; without these waits the ratio is 1.30"
- "in a shared etcd, `/readyz` succeeded after 5.8 s (4.3 to 6.4 s), 1.86 times as\
  \ long as with plain processes, and `awaitReady` returned 0.6 s later"
problems:
- "Failed: `apply_comparedWithPlainProcesses`: Expecting actual: 2.102084814987345\
  \ to be less than or equal to: 2.0"
- "`pods-start.goal-ratio` is 2.10, the goal is 1.3"
- "`pods-start.goal-ratio-shared-etcd` is 1.86, the goal is 1.3"
