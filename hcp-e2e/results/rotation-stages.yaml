---
outcome: "PASSED"
commit: "10a4bccd"
inputs: "unknown"
date: "2026-12-26"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "taken back at Requested, and after kill -9 at Distributing, Distributed, Issuing and Issued: the first kubeconfig works; killed in Distributing, Issuing and Withdrawing, paused at Requested, Distributed and Issued, and finished; the snapshot from before is restored: its Secret is read, the first kubeconfig stays refused"
problems: []
