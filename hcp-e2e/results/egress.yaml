---
outcome: "PASSED"
commit: "3b9f861d"
inputs: "5197cafa5332bd50"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 156
figures:
- "a pod proxy, an aggregated API and a webhook each reached a server listed in `egressExceptions`,\
  \ and none of the 3 reached an unlisted server"
problems: []
