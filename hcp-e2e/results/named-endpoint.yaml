---
outcome: "PASSED"
commit: "aa5d79e3"
inputs: "6b03490c2bb9887b"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 198
figures:
- "2 nodes joined the tenant at https://acme.lb.example.com:6443, and `exec` worked;\
  \ the nodes' API proxies reconnected 4.4 s after the host name moved to a new address"
problems: []
