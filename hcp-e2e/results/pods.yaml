---
outcome: "PASSED"
commit: "d60b695f"
inputs: "b5d2e320a1172745"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 302
figures:
- "tenant `large` was ready after 14.0 s and took 44 requests for 23 objects (1.91\
  \ per object), plus 11 for watches, Leases and Events"
- "tenant `node-port` was ready after 6.4 s and took 35 requests for 21 objects (1.67\
  \ per object), plus 8 for watches, Leases and Events"
- "tenant `cluster-ip` was ready after 7.0 s and took 34 requests for 21 objects (1.62\
  \ per object), plus 8 for watches, Leases and Events"
problems: []
