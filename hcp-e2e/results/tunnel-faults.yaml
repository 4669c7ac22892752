---
outcome: "PASSED"
commit: "fb112a87"
inputs: "98b5d6906a4b7fd7"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 260
figures:
- "after all agents were killed, `exec` worked again in 0.3 s"
- "after all servers were killed, `exec` worked again in 1.3 s"
- "after a node was disconnected for 60 s, `exec` worked again in 0.2 s"
- "52 agents reconnected 19 s after both servers were killed; each server used at\
  \ most 47 MiB (37 MiB with 2 agents); pending dials per server: [0, 0]"
- "4 of 4 agents with a wrong token or CA could not connect"
- "`kubeadm join` with a revoked token added no node, and reported the invalid token"
problems: []
