---
outcome: "PASSED"
commit: "a8f660f8"
inputs: "7fc94e28642ad950"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 332
figures:
- "with control plane 1.36.3, pods ran on kubelets 1.35.4 and 1.33.13"
- "with control plane 1.35.4, pods ran on kubelets of the same version, and a 1.36.3\
  \ kubelet was rejected"
problems: []
