---
outcome: "PASSED"
commit: "bd8c2e06"
inputs: "59fbf566c747a0d2"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 816
figures:
- "beside ten others, an idle tenant with one replica used 54 mCPU and 191 MiB of\
  \ anonymous memory: 0.60 times the CPU and 0.73 times the memory of the same tenant\
  \ with kubeadm's flags"
problems: []
