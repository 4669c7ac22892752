---
outcome: "PASSED"
commit: "5042f46c"
inputs: "b5d23de28f8cf6d4"
date: "2027-01-04"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 268
figures:
- "90 s after the node was killed and restarted, all 3 instances were ready and had\
  \ all rows"
problems: []
