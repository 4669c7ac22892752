---
outcome: "PASSED"
commit: "1f8a87b2"
inputs: "16a94e7a22dfa5f6"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 319
figures:
- "only the allowed 4 of 8 servers were reachable 4.5 s after a NetworkPolicy was\
  \ applied, and all were reachable 0.5 s after it was deleted"
problems: []
