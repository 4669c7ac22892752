---
outcome: "PASSED"
commit: "06296a0a"
inputs: "131acd464595033d"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 25
figures:
- "with kubeadm 1.36.3, 396 fields of 27 objects were compared; all 44 differences\
  \ are in the expected list"
problems: []
