---
outcome: "PASSED"
commit: "16a3b869"
inputs: "f8a1b70dc9b683fc"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 205
figures:
- "2 nodes joined the tenant at https://acme.lb.example.com:6443, and `exec` worked;\
  \ the nodes' API proxies reconnected 2.2 s after the host name moved to a new address"
problems: []
