---
outcome: "PASSED"
commit: "7f2b6d88"
inputs: "94d0c85784ee1aa4"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 424
figures:
- "tenant `large` was ready after 47.5 s and took 46 requests for 24 objects (1.92\
  \ per object), plus 23 for watches, Leases and Events"
- "tenant `node-port` was ready after 16.0 s and took 35 requests for 21 objects (1.67\
  \ per object), plus 11 for watches, Leases and Events"
- "tenant `cluster-ip` was ready after 17.2 s and took 34 requests for 21 objects\
  \ (1.62 per object), plus 11 for watches, Leases and Events"
problems: []
