---
outcome: "PASSED"
commit: "d5469f74"
inputs: "8af318d7d9203e5b"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 13
figures:
- "with kubeadm 1.36.3, 396 fields of 27 objects were compared; all 44 differences\
  \ are in the expected list"
problems: []
