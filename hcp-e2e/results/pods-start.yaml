---
outcome: "FAILED"
commit: "d2ad0d09"
inputs: "16a27022fa4cbacc"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 432
figures:
- "with an own etcd, `/readyz` succeeded after 7.4 s (6.3 to 8.5 s), 1.89 times as\
  \ long as with plain processes, and `awaitReady` returned 1.4 s later"
- "of that, the under cluster took 1.9 s to start etcd and 0.7 s to route to the ready\
  \ API server; without these waits the ratio is 1.31"
- "in a shared etcd, `/readyz` succeeded after 6.6 s (5.6 to 7.1 s), 1.79 times as\
  \ long as with plain processes, and `awaitReady` returned 1.2 s later"
problems:
- "Failed: `apply_comparedWithPlainProcesses`: [ratio without the waits for the under\
  \ cluster] Expecting actual: 1.308191010938558 to be less than or equal to: 1.3"
- "`pods-start.goal-ratio` is 1.89, the goal is 1.3"
- "`pods-start.goal-ratio-shared-etcd` is 1.79, the goal is 1.3"
