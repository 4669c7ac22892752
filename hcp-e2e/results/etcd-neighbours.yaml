---
outcome: "PASSED"
commit: "36dcb486"
inputs: "a390992c823b9937"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 46
figures:
- "admitting tenant number 60 took 11 etcd requests, the same as number 5, and 0.80\
  \ times as long; the p99 latency of a tenant's updates was 41 ms alone, and 52 ms\
  \ while another tenant made 59278 writes"
problems: []
