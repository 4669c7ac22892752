---
outcome: "PASSED"
commit: "ceb9bedd"
inputs: "a68553f8009d3692"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 104
figures:
- "2 nodes joined the tenant at https://10.203.0.1:26195, and `exec` worked; it worked\
  \ again 0.7 s after the restarted control plane was ready"
problems: []
