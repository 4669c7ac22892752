---
outcome: "PASSED"
commit: "b317d2a3"
inputs: "bf4eb1d2cabc11d7"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 231
figures:
- "after all agents were killed, `exec` worked again in 0.9 s"
- "after all servers were killed, `exec` worked again in 3.2 s"
- "after a node was disconnected for 60 s, `exec` worked again in 1.2 s"
- "52 agents reconnected 22 s after both servers were killed; each server used at\
  \ most 46 MiB (37 MiB with 2 agents); pending dials per server: [0, 0]"
- "4 of 4 agents with a wrong token or CA could not connect"
- "`kubeadm join` with a revoked token added no node, and reported the invalid token"
problems: []
