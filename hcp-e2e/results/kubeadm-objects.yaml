---
outcome: "PASSED"
commit: "7bbbfee3"
inputs: "7ac81b2b2c94cf6e"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 19
figures:
- "with kubeadm 1.36.3, 396 fields of 27 objects were compared; all 44 differences\
  \ are in the expected list"
problems: []
