---
outcome: "PASSED"
commit: "d8676543"
inputs: "f0241a0684c1cd97"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 278
figures:
- "96 s after the node was killed and restarted, all 3 instances were ready and had\
  \ all rows"
problems: []
