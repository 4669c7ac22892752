---
outcome: "PASSED"
commit: "b5d4d8ce"
inputs: "bc2720f14a94325d"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 101
figures:
- "admitting tenant number 60 took 11 etcd requests, the same as number 5, and 0.70\
  \ times as long; the p99 latency of a tenant's updates was 63 ms alone, and 98 ms\
  \ while another tenant made 59721 writes"
problems: []
