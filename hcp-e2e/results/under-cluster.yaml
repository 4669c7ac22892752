---
outcome: "PASSED"
commit: "dd20f215"
inputs: "unknown"
date: "2026-11-23"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "warm start 22.2 s; 40 pods on 4 nodes for 10 minutes: 0 restarts; 112 of 112 requests answered; removed in 10.2 s, 0 left behind"
problems: []
