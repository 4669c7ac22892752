---
outcome: "PASSED"
commit: "4c000b56"
inputs: "3dc770d804cbedcc"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 124
figures:
- "only the allowed 4 of 8 servers were reachable 4.3 s after a NetworkPolicy was\
  \ applied, and all were reachable 0.2 s after it was deleted"
problems: []
