---
outcome: "FAILED"
commit: "48f49fe1"
inputs: "be32e0d39d65184f"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 827
figures:
- "beside ten others, an idle tenant with one replica used 55 mCPU and 190 MiB of\
  \ anonymous memory: 0.60 times the CPU and 0.71 times the memory of the same tenant\
  \ with kubeadm's flags"
problems:
- "Failed: `idle_comparedWithKubeadm`: Expecting actual: 0.6013539421594887 to be\
  \ less than or equal to: 0.6"
