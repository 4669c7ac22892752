---
outcome: "PASSED"
commit: "c479568b"
inputs: "b76d50449ae756d6"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 50
figures:
- "admitting tenant number 60 took 11 etcd requests, the same as number 5, and 0.74\
  \ times as long; the p99 latency of a tenant's updates was 29 ms alone, and 47 ms\
  \ while another tenant made 52845 writes"
problems: []
