---
outcome: "PASSED"
commit: "229c3342"
inputs: "8f9cf9f31aebd24f"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 153
figures:
- "2 nodes joined the tenant at https://acme.lb.example.com:6443, and `exec` worked;\
  \ the nodes' API proxies reconnected 3.5 s after the host name moved to a new address"
problems: []
