---
outcome: "PASSED"
commit: "7bbbfee3"
inputs: "f60782742d2a2672"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 210
figures:
- "after all agents were killed, `exec` worked again in 0.3 s"
- "after all servers were killed, `exec` worked again in 2.8 s"
- "after a node was disconnected for 60 s, `exec` worked again in 0.5 s"
- "52 agents reconnected 23 s after both servers were killed; each server used at\
  \ most 46 MiB (38 MiB with 2 agents); pending dials per server: [0, 0]"
- "4 of 4 agents with a wrong token or CA could not connect"
- "`kubeadm join` with a revoked token added no node, and reported the invalid token"
problems: []
