---
outcome: "PASSED"
commit: "6cb890de"
inputs: "c944a24a86752964"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 249
figures:
- "only the allowed 4 of 8 servers were reachable 4.4 s after a NetworkPolicy was\
  \ applied, and all were reachable 0.3 s after it was deleted"
problems: []
