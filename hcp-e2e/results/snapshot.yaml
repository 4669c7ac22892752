---
outcome: "PASSED"
commit: "120693e3"
inputs: "a8a347ca995c7a25"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 302
figures:
- "100000 keys were saved and restored with a 64 MB heap at 1873 keys/s, 2.9 times\
  \ the speed of `etcdctl make-mirror`; a restore finished after 5 kills"
problems: []
