---
outcome: "PASSED"
commit: "a6599262"
inputs: "b1a2f92ee908d40a"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 162
figures:
- "during the outage, 0 of 1253 requests failed on new connections and 0 of 1253 on\
  \ long-lived ones"
problems: []
