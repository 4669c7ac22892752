---
outcome: "PASSED"
commit: "5666a49f"
inputs: "49ecfab48a52db09"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 705
figures:
- "after 200000 updates and after twice as many, a dedicated etcd held 263 and 263\
  \ MiB, and a shared etcd 263 and 263 MiB"
problems: []
