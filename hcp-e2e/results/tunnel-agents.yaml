---
outcome: "PASSED"
commit: "d9124e1a"
inputs: "aa4619148b85b176"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 560
figures:
- "0 connection attempts per minute were made by idle agents"
- "after all Konnectivity servers were killed, 95 % of the agents were connected to\
  \ every replica within 22.4 s, and all within 24.3 s"
- "after all replicas were replaced, 95 % of the agents were connected to every replica\
  \ within 0.7 s, and all within 1.2 s"
- "4185 connection attempts per minute were made by idle agents with `--sync-forever`"
problems: []
