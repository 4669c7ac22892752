---
outcome: "MISSED_GOAL"
commit: "e7a4fa34"
inputs: "0d05b077432eb5ee"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 278
figures:
- "with an own etcd, `/readyz` succeeded after 8.1 s, 2.47 times as long as with plain\
  \ processes (3.3 s); hcp wrote the Deployment after 3.0 s, and the kubelet started\
  \ the API server after 3.8 s"
- "in a shared etcd, `/readyz` succeeded after 5.5 s, 1.89 times as long as with plain\
  \ processes (2.9 s); hcp wrote the Deployment after 0.4 s, and the kubelet started\
  \ the API server after 1.2 s"
problems:
- "`wake-time.goal-ratio` is 2.47, the goal is 1.3"
- "`wake-time.goal-ratio` is 1.89, the goal is 1.3"
