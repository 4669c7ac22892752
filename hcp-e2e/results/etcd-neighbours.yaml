---
outcome: "PASSED"
commit: "06296a0a"
inputs: "790d11e1ce5a9500"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 75
figures:
- "admitting tenant number 60 took 11 etcd requests, the same as number 5, and 0.87\
  \ times as long; the p99 latency of a tenant's updates was 57 ms alone, and 96 ms\
  \ while another tenant made 34839 writes"
problems: []
