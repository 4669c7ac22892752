---
outcome: "PASSED"
commit: "7aa80c2e"
inputs: "46cc2c433c46f9f8"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 51
figures:
- "with kubeadm 1.36.3, 396 fields of 27 objects were compared; all 44 differences\
  \ are in the expected list"
problems: []
