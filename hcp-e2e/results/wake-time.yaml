---
outcome: "MISSED_GOAL"
commit: "0b334e3a"
inputs: "23ce4194182555f3"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 844
figures:
- "with an own etcd, `/readyz` succeeded after 7.4 s, 2.14 times as long as with plain\
  \ processes (3.5 s); hcp wrote the Deployment after 2.6 s, and the kubelet started\
  \ the API server after 3.4 s"
- "in a shared etcd, `/readyz` succeeded after 6.2 s, 1.95 times as long as with plain\
  \ processes (3.2 s); hcp wrote the Deployment after 0.6 s, and the kubelet started\
  \ the API server after 1.4 s"
problems:
- "`wake-time.goal-ratio` is 2.14, the goal is 1.3"
- "`wake-time.goal-ratio` is 1.95, the goal is 1.3"
