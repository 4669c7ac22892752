---
outcome: "PASSED"
commit: "c075049e"
inputs: "bf1a27c1893b7592"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 400
figures:
- "tenant `large` was ready after 31.7 s and took 46 requests for 24 objects (1.92\
  \ per object), plus 18 for watches, Leases and Events"
- "tenant `node-port` was ready after 13.9 s and took 35 requests for 21 objects (1.67\
  \ per object), plus 10 for watches, Leases and Events"
- "tenant `cluster-ip` was ready after 15.8 s and took 34 requests for 21 objects\
  \ (1.62 per object), plus 11 for watches, Leases and Events"
problems: []
