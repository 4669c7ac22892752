---
outcome: "MISSED_GOAL"
commit: "35b54a00"
inputs: "7e507eda231cab8b"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 257
figures:
- "with an own etcd, `/readyz` succeeded after 7.8 s, 2.48 times as long as with plain\
  \ processes (3.1 s); hcp wrote the Deployment after 2.7 s, and the kubelet started\
  \ the API server after 3.5 s"
- "in a shared etcd, `/readyz` succeeded after 4.8 s, 2.00 times as long as with plain\
  \ processes (2.4 s); hcp wrote the Deployment after 0.4 s, and the kubelet started\
  \ the API server after 1.2 s"
problems:
- "`wake-time.goal-ratio` is 2.48, the goal is 1.3"
- "`wake-time.goal-ratio` is 2.00, the goal is 1.3"
