---
outcome: "PASSED"
commit: "92b65123"
inputs: "2b081be276fa4b02"
date: "2027-01-03"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 242
figures:
- "89 s after the node was killed and restarted, all 3 instances were ready and had\
  \ all rows"
problems: []
