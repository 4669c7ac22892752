---
outcome: "PASSED"
commit: "e2829030"
inputs: "67599c5644f2b979"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 261
figures:
- "a pod proxy, an aggregated API and a webhook each reached a server listed in `egressExceptions`,\
  \ and none of the 3 reached an unlisted server"
problems: []
