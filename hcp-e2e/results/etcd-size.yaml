---
outcome: "PASSED"
commit: "d992d83d"
inputs: "37d107adf654a074"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 797
figures:
- "after 200000 updates and after twice as many, a dedicated etcd held 264 and 264\
  \ MiB, and a shared etcd 264 and 264 MiB"
problems: []
