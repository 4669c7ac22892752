---
outcome: "PASSED"
commit: "1a3496fb"
inputs: "37c48dc98a6e059b"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 14
figures:
- "with kubeadm 1.36.3, 396 fields of 27 objects were compared; all 44 differences\
  \ are in the expected list"
problems: []
