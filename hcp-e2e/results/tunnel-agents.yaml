---
outcome: "PASSED"
commit: "101e7883"
inputs: "8a2dd02c22a9e4d9"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 498
figures:
- "0 connection attempts per minute were made by idle agents"
- "after all Konnectivity servers were killed, 95 % of the agents were connected to\
  \ every replica within 13.7 s, and all within 21.4 s"
- "after all replicas were replaced, 95 % of the agents were connected to every replica\
  \ within 0.3 s, and all within 0.7 s"
- "5118 connection attempts per minute were made by idle agents with `--sync-forever`"
problems: []
