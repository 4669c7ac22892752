---
outcome: "PASSED"
commit: "99e39f49"
inputs: "8b3898d805a5c807"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 744
figures:
- "a pod proxy, an aggregated API and a webhook each reached a server listed in `egressExceptions`,\
  \ and none of the 3 reached an unlisted server"
problems: []
