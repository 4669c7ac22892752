---
outcome: "PASSED"
commit: "66de22d7"
inputs: "47b225d433b7b8f9"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 178
figures:
- "2 nodes joined the tenant at https://acme.lb.example.com:6443, and `exec` worked;\
  \ the nodes' API proxies reconnected 4.3 s after the host name moved to a new address"
problems: []
