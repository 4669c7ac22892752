---
outcome: "PASSED"
commit: "3ed3bf5d"
inputs: "f4205258ba61a224"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 670
figures:
- "the cluster started in 14.3 s with cached images; 40 pods ran on 4 nodes for 10\
  \ minutes with 0 restarts; 120 of 120 requests succeeded; removing the cluster took\
  \ 2.1 s and left nothing behind"
problems: []
