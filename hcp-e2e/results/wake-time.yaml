---
outcome: "MISSED_GOAL"
commit: "c96d7faf"
inputs: "2b41ac47ab1a26c6"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 241
figures:
- "with an own etcd, `/readyz` succeeded after 6.7 s, 2.09 times as long as with plain\
  \ processes (3.2 s); hcp wrote the Deployment after 2.6 s, and the kubelet started\
  \ the API server after 3.2 s"
- "in a shared etcd, `/readyz` succeeded after 4.6 s, 1.92 times as long as with plain\
  \ processes (2.4 s); hcp wrote the Deployment after 0.3 s, and the kubelet started\
  \ the API server after 1.0 s"
problems:
- "`wake-time.goal-ratio` is 2.09, the goal is 1.3"
- "`wake-time.goal-ratio` is 1.92, the goal is 1.3"
