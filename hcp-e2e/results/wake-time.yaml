---
outcome: "MISSED_GOAL"
commit: "207e7911"
inputs: "16b4c684cf46be63"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 225
figures:
- "with an own etcd, `/readyz` succeeded after 5.9 s, 2.20 times as long as with plain\
  \ processes (2.7 s); hcp wrote the Deployment after 1.9 s, and the kubelet started\
  \ the API server after 2.5 s"
- "in a shared etcd, `/readyz` succeeded after 4.4 s, 2.01 times as long as with plain\
  \ processes (2.2 s); hcp wrote the Deployment after 0.3 s, and the kubelet started\
  \ the API server after 1.1 s"
problems:
- "`wake-time.goal-ratio` is 2.20, the goal is 1.3"
- "`wake-time.goal-ratio` is 2.01, the goal is 1.3"
