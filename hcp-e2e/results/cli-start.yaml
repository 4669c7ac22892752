---
outcome: "MISSED_GOAL"
commit: "fbda043f"
inputs: "c037f7a13b4bad81"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 96
figures:
- "`hcp get` takes 2.84 s, 15.8 times as long as `kubectl get`, and 12.9 s the first\
  \ time; `hcp --help` takes 0.89 s"
problems:
- "`cli-start.goal-get-seconds` is 2.84, the goal is 1.5"
