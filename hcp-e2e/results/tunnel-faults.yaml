---
outcome: "PASSED"
commit: "f63a7849"
inputs: "unknown"
date: "2026-12-24"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "all agents killed: 0.5 s; all servers killed: 3.3 s; a node cut off for 60 s: 1.1 s; 52 agents back at both servers 20 s after these were killed, 43 MiB each (38 with 2 agents), pending dials [0, 0]; 4 of 4 strangers refused; a revoked token is told by kubeadm"
problems: []
