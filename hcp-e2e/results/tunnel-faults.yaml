---
outcome: "PASSED"
commit: "d27cdb21"
inputs: "8c7703a056e837bf"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 334
figures:
- "after all agents were killed, `exec` worked again in 0.4 s"
- "after all servers were killed, `exec` worked again in 1.4 s"
- "after a node was disconnected for 60 s, `exec` worked again in 0.2 s"
- "52 agents reconnected 20 s after both servers were killed; each server used at\
  \ most 46 MiB (38 MiB with 2 agents); pending dials per server: [0, 0]"
- "4 of 4 agents with a wrong token or CA could not connect"
- "`kubeadm join` with a revoked token added no node, and reported the invalid token"
problems: []
