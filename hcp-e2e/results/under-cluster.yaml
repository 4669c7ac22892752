---
outcome: "PASSED"
commit: "4c7c948e"
inputs: "2726275ad8d03a23"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 645
figures:
- "the cluster started in 11.0 s with cached images; 40 pods ran on 4 nodes for 10\
  \ minutes with 0 restarts; 120 of 120 requests succeeded; removing the cluster took\
  \ 1.4 s and left nothing behind"
problems: []
