---
outcome: "PASSED"
commit: "04a0d1cd"
inputs: "unknown"
date: "2026-12-18"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "2 machines started, joined and ready in 4.1 s; 3 replicas rolled: 0 calls to the nodes failed; 0 packets came to the nodes around the tunnel"
problems: []
