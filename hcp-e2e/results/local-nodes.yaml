---
outcome: "PASSED"
commit: "16a3b869"
inputs: "e39e983dbc40eac4"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 107
figures:
- "2 nodes joined the tenant at https://10.203.0.1:20138, and `exec` worked; it worked\
  \ again 0.6 s after the restarted control plane was ready"
problems: []
