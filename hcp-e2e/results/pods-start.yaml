---
outcome: "MISSED_GOAL"
commit: "afaa2d06"
inputs: "unknown"
date: "2026-12-26"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "/readyz after 7.0 s, 1.76 times the bare programs; the under cluster takes 1.7 s to start etcd and 0.7 s to route to the ready API server; without these 1.09 times"
problems:
- "`pods-start.goal-ratio` is 1.76, the goal is 1.3"
