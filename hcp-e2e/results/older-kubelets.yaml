---
outcome: "PASSED"
commit: "91f4cee7"
inputs: "74db830ff57415bc"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 775
figures:
- "with control plane 1.36.3, pods ran on kubelets 1.35.4 and 1.33.13"
- "with control plane 1.35.4, pods ran on kubelets of the same version, and a 1.36.3\
  \ kubelet was rejected"
problems: []
