---
outcome: "FAILED"
commit: "857bc957"
inputs: "5fb78b78f6cdfd7b"
date: "2026-12-27"
hardware: "2 cores, 24 GiB"
seconds: 219
figures:
- "after all agents were killed, `exec` worked again in 0.9 s"
- "after all servers were killed, `exec` worked again in 3.1 s"
- "after a node was disconnected for 60 s, `exec` worked again in 0.4 s"
- "52 agents reconnected 19 s after both servers were killed; each server used at\
  \ most 45 MiB (37 MiB with 2 agents); pending dials per server: [0, 0]"
- "4 of 4 agents with a wrong token or CA could not connect"
- "`kubeadm join` with a revoked token added no node, and reported the invalid token"
problems:
- "Failed: `manyAgents_reconnectingAtOnce_areServed`: Expecting all elements of: [6L,\
  \ 0L] to match given predicate but this element did not: 6L"
