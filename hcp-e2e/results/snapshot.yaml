---
outcome: "PASSED"
commit: "74805a4f"
inputs: "290d80657dc45c97"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 126
figures:
- "100000 keys were saved and restored with a 64 MB heap at 5308 keys/s, 2.8 times\
  \ the speed of `etcdctl make-mirror`; a restore finished after 5 kills"
problems: []
