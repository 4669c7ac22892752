---
outcome: "MISSED_GOAL"
commit: "353e83b5"
inputs: "e279127ddbce87b2"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 85
figures:
- "`hcp get` takes 1.90 s, 15.9 times as long as `kubectl get`, and 6.9 s the first\
  \ time; `hcp --help` takes 0.52 s"
problems:
- "`cli-start.goal-get-seconds` is 1.90, the goal is 1.5"
