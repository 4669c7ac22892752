---
outcome: "PASSED"
commit: "7d01624a"
inputs: "54b791350bfe1773"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 48
figures:
- "admitting tenant number 60 took 11 etcd requests, the same as number 5, and 0.92\
  \ times as long; the p99 latency of a tenant's updates was 38 ms alone, and 43 ms\
  \ while another tenant made 49724 writes"
problems: []
