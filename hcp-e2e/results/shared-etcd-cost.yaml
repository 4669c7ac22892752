---
outcome: "PASSED"
commit: "6100efce"
inputs: "dbb45b183c48f498"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 255
figures:
- "per idle tenant, a shared etcd used 5.2 mCPU and 18.9 MiB, and a dedicated etcd\
  \ 12.6 mCPU and 48.9 MiB"
problems: []
