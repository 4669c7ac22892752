---
outcome: "PASSED"
commit: "afaa2d06"
inputs: "unknown"
date: "2026-12-26"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "one more idle tenant beside ten takes 44 mCPU and 190 MiB of anonymous memory with one replica: 0.58 of the processor and 0.73 of the memory with kubeadm's flags"
problems: []
