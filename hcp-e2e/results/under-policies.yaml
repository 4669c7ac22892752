---
outcome: "PASSED"
commit: "76996b8c"
inputs: "0e51125d0dd63567"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 227
figures:
- "only the allowed 4 of 8 servers were reachable 4.4 s after a NetworkPolicy was\
  \ applied, and all were reachable 0.3 s after it was deleted"
problems: []
