---
outcome: "PASSED"
commit: "7bbbfee3"
inputs: "70f0cf3601f2a9a9"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 378
figures:
- "tenant `large` was ready after 29.0 s and took 44 requests for 23 objects (1.91\
  \ per object), plus 16 for watches, Leases and Events"
- "tenant `node-port` was ready after 13.3 s and took 35 requests for 21 objects (1.67\
  \ per object), plus 10 for watches, Leases and Events"
- "tenant `cluster-ip` was ready after 13.5 s and took 34 requests for 21 objects\
  \ (1.62 per object), plus 10 for watches, Leases and Events"
problems: []
