---
outcome: "PASSED"
commit: "f11a1a22"
inputs: "5f33ea56218ad0e6"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 125
figures:
- "a pod proxy, an aggregated API and a webhook each reached a server listed in `egressExceptions`,\
  \ and none of the 3 reached an unlisted server"
problems: []
