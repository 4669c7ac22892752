---
outcome: "FAILED"
commit: "d395876a"
inputs: "7765b5b1e8021a88"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 764
figures:
- "beside ten others, an idle tenant with one replica used 44 mCPU and 190 MiB of\
  \ anonymous memory: 0.61 times the CPU and 0.71 times the memory of the same tenant\
  \ with kubeadm's flags"
problems:
- "Failed: `idle_comparedWithKubeadm`: Expecting actual: 0.6073932317987414 to be\
  \ less than or equal to: 0.6"
