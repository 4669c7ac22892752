---
outcome: "MISSED_GOAL"
commit: "e7d0f4d9"
inputs: "4512fd9f6364a1e4"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 86
figures:
- "`hcp get` takes 2.81 s, 15.6 times as long as `kubectl get`, and 12.1 s the first\
  \ time; `hcp --help` takes 0.99 s"
problems:
- "`cli-start.goal-get-seconds` is 2.81, the goal is 1.5"
