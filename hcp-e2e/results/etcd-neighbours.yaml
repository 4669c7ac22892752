---
outcome: "PASSED"
commit: "4a87308a"
inputs: "d48e4a7e8486887f"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 55
figures:
- "admitting tenant number 60 took 11 etcd requests, the same as number 5, and 0.64\
  \ times as long; the p99 latency of a tenant's updates was 26 ms alone, and 53 ms\
  \ while another tenant made 57609 writes"
problems: []
