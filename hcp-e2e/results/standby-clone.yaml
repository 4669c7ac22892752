---
outcome: "PASSED"
commit: "779b5405"
inputs: "60a7fd7580d2e571"
date: "2027-01-03"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 314
figures:
- "77 s after the node was killed and restarted, all 3 instances were ready and had\
  \ all rows"
problems: []
