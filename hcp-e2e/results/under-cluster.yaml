---
outcome: "PASSED"
commit: "515adfc3"
inputs: "bbff5004c73a5c53"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 700
figures:
- "the cluster started in 44.7 s with cached images; 40 pods ran on 4 nodes for 10\
  \ minutes with 0 restarts; 119 of 119 requests succeeded; removing the cluster took\
  \ 3.3 s and left nothing behind"
problems: []
