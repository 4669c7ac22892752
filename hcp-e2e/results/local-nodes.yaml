---
outcome: "PASSED"
commit: "8e74b6c6"
inputs: "a723c7e64200a6f5"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 69
figures:
- "2 nodes joined the tenant at https://10.203.0.1:29980, and `exec` worked; it worked\
  \ again 0.5 s after the restarted control plane was ready"
problems: []
