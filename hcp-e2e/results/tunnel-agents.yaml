---
outcome: "PASSED"
commit: "0f97a0d9"
inputs: "39ab1f7f60706d05"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 452
figures:
- "0 connection attempts per minute were made by idle agents"
- "after all Konnectivity servers were killed, 95 % of the agents were connected to\
  \ every replica within 14.4 s, and all within 18.9 s"
- "after all replicas were replaced, 95 % of the agents were connected to every replica\
  \ within 0.8 s, and all within 1.1 s"
- "5612 connection attempts per minute were made by idle agents with `--sync-forever`"
problems: []
