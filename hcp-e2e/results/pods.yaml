---
outcome: "PASSED"
commit: "3612992f"
inputs: "89bc3404efc0bfec"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 374
figures:
- "tenant `large` was ready after 24.6 s and took 44 requests for 23 objects (1.91\
  \ per object), plus 15 for watches, Leases and Events"
- "tenant `node-port` was ready after 13.3 s and took 35 requests for 21 objects (1.67\
  \ per object), plus 10 for watches, Leases and Events"
- "tenant `cluster-ip` was ready after 11.8 s and took 34 requests for 21 objects\
  \ (1.62 per object), plus 9 for watches, Leases and Events"
problems: []
