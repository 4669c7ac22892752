---
outcome: "PASSED"
commit: "d9124e1a"
inputs: "a7816d4e1d6dcc8d"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 240
figures:
- "after all agents were killed, `exec` worked again in 2.5 s"
- "after all servers were killed, `exec` worked again in 1.8 s"
- "after a node was disconnected for 60 s, `exec` worked again in 0.2 s"
- "52 agents reconnected 21 s after both servers were killed; each server used at\
  \ most 45 MiB (38 MiB with 2 agents); pending dials per server: [0, 0]"
- "4 of 4 agents with a wrong token or CA could not connect"
- "`kubeadm join` with a revoked token added no node, and reported the invalid token"
problems: []
