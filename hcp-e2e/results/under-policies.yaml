---
outcome: "PASSED"
commit: "a4bedbf2"
inputs: "78c3b037b0930094"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 161
figures:
- "only the allowed 4 of 8 servers were reachable 4.3 s after a NetworkPolicy was\
  \ applied, and all were reachable 0.2 s after it was deleted"
problems: []
