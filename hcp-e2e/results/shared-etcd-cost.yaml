---
outcome: "PASSED"
commit: "3201df42"
inputs: "7dd4cedc23a9960c"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 269
figures:
- "per idle tenant, a shared etcd used 5.1 mCPU and 19.2 MiB, and a dedicated etcd\
  \ 14.8 mCPU and 49.5 MiB"
problems: []
