---
outcome: "PASSED"
commit: "4bc214c7"
inputs: "0de85d6748a3b3b4"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 611
figures:
- "beside ten others, an idle tenant with one replica used 22 mCPU and 188 MiB of\
  \ anonymous memory: 0.58 times the CPU and 0.72 times the memory of the same tenant\
  \ with kubeadm's flags"
problems: []
