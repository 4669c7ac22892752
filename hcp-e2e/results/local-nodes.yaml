---
outcome: "PASSED"
commit: "8329159c"
inputs: "e945d89a4ca9ae58"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 89
figures:
- "2 nodes joined the tenant at https://10.203.0.1:26868, and `exec` worked; it worked\
  \ again 0.6 s after the restarted control plane was ready"
problems: []
