---
outcome: "PASSED"
commit: "e154ea03"
inputs: "unknown"
date: "2026-12-21"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "3 replicas rolled at one address: the plan predicts a gap of 0 s, 0 calls to nodes failed"
problems: []
