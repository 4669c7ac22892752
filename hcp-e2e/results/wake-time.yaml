---
outcome: "MISSED_GOAL"
commit: "c3bee909"
inputs: "2d340d420c7d4065"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 276
figures:
- "with an own etcd, `/readyz` succeeded after 7.5 s, 2.45 times as long as with plain\
  \ processes (3.1 s); hcp wrote the Deployment after 2.4 s, and the kubelet started\
  \ the API server after 3.2 s"
- "in a shared etcd, `/readyz` succeeded after 6.3 s, 1.70 times as long as with plain\
  \ processes (3.7 s); hcp wrote the Deployment after 0.6 s, and the kubelet started\
  \ the API server after 1.4 s"
problems:
- "`wake-time.goal-ratio` is 2.45, the goal is 1.3"
- "`wake-time.goal-ratio` is 1.70, the goal is 1.3"
