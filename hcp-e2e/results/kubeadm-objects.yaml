---
outcome: "PASSED"
commit: "4119a60b"
inputs: "547f2aa9c76c5203"
date: "2027-01-10"
hardware: "2 cores (Intel Xeon Processor), 24 GiB"
seconds: 18
figures:
- "with kubeadm 1.36.3, 396 fields of 27 objects were compared; all 44 differences\
  \ are in the expected list"
problems: []
