---
outcome: "PASSED"
commit: "153d2f05"
inputs: "0a86731ffc652a0b"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 851
figures:
- "after 200000 updates and after twice as many, a dedicated etcd held 263 and 264\
  \ MiB, and a shared etcd 263 and 264 MiB"
problems: []
