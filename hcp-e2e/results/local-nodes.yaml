---
outcome: "PASSED"
commit: "4c02dcee"
inputs: "85916b73322f0a68"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 164
figures:
- "2 nodes joined the tenant at https://10.203.0.1:23980, and `exec` worked; it worked\
  \ again 0.4 s after the restarted control plane was ready"
problems: []
