---
outcome: "PASSED"
commit: "78f8cb53"
inputs: "dfdd4df82150e52b"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 237
figures:
- "per idle tenant, a shared etcd used 3.8 mCPU and 19.3 MiB, and a dedicated etcd\
  \ 12.6 mCPU and 49.6 MiB"
problems: []
