---
outcome: "PASSED"
commit: "c35abeb7"
inputs: "b65590003c8f986e"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 195
figures:
- "100000 keys were saved and restored with a 64 MB heap at 3633 keys/s, 3.2 times\
  \ the speed of `etcdctl make-mirror`; a restore finished after 5 kills"
problems: []
