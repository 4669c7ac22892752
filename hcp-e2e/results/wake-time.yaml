---
outcome: "MISSED_GOAL"
commit: "b80d3b63"
inputs: "dcf0ef2831c937c1"
date: "2027-01-04"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 289
figures:
- "with an own etcd, `/readyz` succeeded after 7.7 s, 2.05 times as long as with plain\
  \ processes (3.8 s); hcp wrote the Deployment after 2.7 s, and the kubelet started\
  \ the API server after 3.5 s"
- "in a shared etcd, `/readyz` succeeded after 5.7 s, 1.81 times as long as with plain\
  \ processes (3.2 s); hcp wrote the Deployment after 0.6 s, and the kubelet started\
  \ the API server after 1.4 s"
problems:
- "`wake-time.goal-ratio` is 2.05, the goal is 1.3"
- "`wake-time.goal-ratio` is 1.81, the goal is 1.3"
