---
outcome: "MISSED_GOAL"
commit: "376ec8c9"
inputs: "58e5770f810fb8ec"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 72
figures:
- "`hcp get` takes 2.09 s, 14.6 times as long as `kubectl get`, and 10.1 s the first\
  \ time; `hcp --help` takes 0.67 s"
problems:
- "`cli-start.goal-get-seconds` is 2.09, the goal is 1.5"
