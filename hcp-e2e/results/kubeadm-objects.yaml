---
outcome: "PASSED"
commit: "85c34b34"
inputs: "3314c20ccc7720a3"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 12
figures:
- "with kubeadm 1.36.3, 396 fields of 27 objects were compared; all 44 differences\
  \ are in the expected list"
problems: []
