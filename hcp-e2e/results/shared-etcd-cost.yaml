---
outcome: "PASSED"
commit: "85611e8c"
inputs: "d0a705af60a0c499"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 251
figures:
- "per idle tenant, a shared etcd used 5.6 mCPU and 18.6 MiB, and a dedicated etcd\
  \ 14.7 mCPU and 48.8 MiB"
problems: []
