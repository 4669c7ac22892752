---
outcome: "PASSED"
commit: "03f60f51"
inputs: "ee57eb4988c017b4"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 75
figures:
- "2 nodes joined the tenant at https://10.203.0.1:26888, and `exec` worked; it worked\
  \ again 0.4 s after the restarted control plane was ready"
problems: []
