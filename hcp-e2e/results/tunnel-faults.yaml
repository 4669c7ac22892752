---
outcome: "PASSED"
commit: "679d7582"
inputs: "0547bd2fadf4fd61"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 341
figures:
- "after all agents were killed, `exec` worked again in 0.3 s"
- "after all servers were killed, `exec` worked again in 1.5 s"
- "after a node was disconnected for 60 s, `exec` worked again in 0.3 s"
- "52 agents reconnected 21 s after both servers were killed; each server used at\
  \ most 42 MiB (37 MiB with 2 agents); pending dials per server: [0, 0]"
- "4 of 4 agents with a wrong token or CA could not connect"
- "`kubeadm join` with a revoked token added no node, and reported the invalid token"
problems: []
