---
outcome: "PASSED"
commit: "e476895d"
inputs: "47d4ec9e24f1fbe8"
date: "2027-01-04"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 2860
figures:
- "in 35 minutes with 58 faults of 10 kinds, 0 of 23485 acknowledged writes were lost;\
  \ 1 manual remedies were needed; all 5 tenants were ready at the end"
problems: []
