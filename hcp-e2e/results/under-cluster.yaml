---
outcome: "PASSED"
commit: "6cb890de"
inputs: "531c4bfe97550a09"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 722
figures:
- "the cluster started in 46.6 s with cached images; 40 pods ran on 4 nodes for 10\
  \ minutes with 0 restarts; 119 of 119 requests succeeded; removing the cluster took\
  \ 3.0 s and left nothing behind"
problems: []
