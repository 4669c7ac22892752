---
outcome: "FAILED"
commit: "5973385d"
inputs: "0ce50bfb501b85e5"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 667
figures:
- "beside ten others, an idle tenant with one replica used 39 mCPU and 188 MiB of\
  \ anonymous memory: 0.61 times the CPU and 0.72 times the memory of the same tenant\
  \ with kubeadm's flags"
problems:
- "Failed: `idle_comparedWithKubeadm`: Expecting actual: 0.6115452707048252 to be\
  \ less than or equal to: 0.6"
