---
outcome: "PASSED"
commit: "6664f40b"
inputs: "4528eb4ed235b7af"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 617
figures:
- "beside ten others, an idle tenant with one replica used 24 mCPU and 188 MiB of\
  \ anonymous memory: 0.58 times the CPU and 0.72 times the memory of the same tenant\
  \ with kubeadm's flags"
problems: []
