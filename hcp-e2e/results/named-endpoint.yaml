---
outcome: "PASSED"
commit: "3222fd08"
inputs: "0eb8c7c36dd10ad4"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 198
figures:
- "2 nodes joined the tenant at https://acme.lb.example.com:6443, and `exec` worked;\
  \ the nodes' API proxies reconnected 4.5 s after the host name moved to a new address"
problems: []
