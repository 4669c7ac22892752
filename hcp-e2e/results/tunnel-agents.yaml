---
outcome: "PASSED"
commit: "936ca926"
inputs: "unknown"
date: "2026-12-24"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "200 agents at 3 replicas: 0 dials a minute at rest; all replicas exchanged: 95 % at each replica after 0.3 s, all after 0.6 s; all servers killed: 95 % after 10.1 s, all after 13.3 s; 8691 dials a minute with `--sync-forever`"
problems: []
