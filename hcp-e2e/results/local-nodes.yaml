---
outcome: "PASSED"
commit: "178ef257"
inputs: "95b15f9b01d70969"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 96
figures:
- "2 nodes joined the tenant at https://10.203.0.1:27306, and `exec` worked; it worked\
  \ again 0.4 s after the restarted control plane was ready"
problems: []
