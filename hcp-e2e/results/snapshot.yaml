---
outcome: "PASSED"
commit: "093be048"
inputs: "87986de9463650a0"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 126
figures:
- "100000 keys were saved and restored with a 64 MB heap at 4929 keys/s, 2.6 times\
  \ the speed of `etcdctl make-mirror`; a restore finished after 5 kills"
problems: []
