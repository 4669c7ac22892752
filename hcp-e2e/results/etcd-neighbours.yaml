---
outcome: "PASSED"
commit: "e26308fb"
inputs: "ffb41b4b2b3346dd"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 55
figures:
- "admitting tenant number 60 took 11 etcd requests, the same as number 5, and 1.07\
  \ times as long; the p99 latency of a tenant's updates was 38 ms alone, and 57 ms\
  \ while another tenant made 53535 writes"
problems: []
