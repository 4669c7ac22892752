---
outcome: "PASSED"
commit: "83f0427f"
inputs: "4837a81115160bc7"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 206
figures:
- "100000 keys were saved and restored with a 64 MB heap at 3381 keys/s, 3.2 times\
  \ the speed of `etcdctl make-mirror`; a restore finished after 5 kills"
problems: []
