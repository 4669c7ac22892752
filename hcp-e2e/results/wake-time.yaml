---
outcome: "MISSED_GOAL"
commit: "f11608aa"
inputs: "5182ed195825ef7f"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 605
figures:
- "with an own etcd, `/readyz` succeeded after 6.1 s, 3.00 times as long as with plain\
  \ processes (2.0 s); hcp wrote the Deployment after 2.1 s, and the kubelet started\
  \ the API server after 2.6 s"
- "in a shared etcd, `/readyz` succeeded after 4.2 s, 2.37 times as long as with plain\
  \ processes (1.8 s); hcp wrote the Deployment after 0.2 s, and the kubelet started\
  \ the API server after 0.8 s"
problems:
- "`wake-time.goal-ratio` is 3.00, the goal is 1.3"
- "`wake-time.goal-ratio` is 2.37, the goal is 1.3"
