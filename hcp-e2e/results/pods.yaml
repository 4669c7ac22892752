---
outcome: "PASSED"
commit: "58673f13"
inputs: "unknown"
date: "2026-11-24"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "large ready after 20.1 s, 34 requests for 20 objects are 1.70 per object, 12 watches, Leases and Events beside them; node-port ready after 10.0 s, 26 requests for 18 objects are 1.44 per object, 8 watches, Leases and Events beside them; cluster-ip ready after 13.8 s, 25 requests for 18 objects are 1.39 per object, 9 watches, Leases and Events beside them"
problems: []
