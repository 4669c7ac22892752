---
outcome: "PASSED"
commit: "5e871b2f"
inputs: "d1329e65dc779d37"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 320
figures:
- "100000 keys were saved and restored with a 64 MB heap at 1890 keys/s, 3.4 times\
  \ the speed of `etcdctl make-mirror`; a restore finished after 5 kills"
problems: []
