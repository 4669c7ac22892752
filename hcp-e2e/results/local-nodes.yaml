---
outcome: "PASSED"
commit: "e154ea03"
inputs: "unknown"
date: "2026-12-21"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "2 nodes of https://10.203.0.1:29992 joined, exec works; again 1.1 s after all of it was restarted"
problems: []
