---
outcome: "PASSED"
commit: "3a45a07d"
inputs: "634a9ae7175eba08"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 441
figures:
- "0 connection attempts per minute were made by idle agents"
- "after all Konnectivity servers were killed, 95 % of the agents were connected to\
  \ every replica within 16.3 s, and all within 21.2 s"
- "after all replicas were replaced, 95 % of the agents were connected to every replica\
  \ within 0.6 s, and all within 1.1 s"
- "5499 connection attempts per minute were made by idle agents with `--sync-forever`"
problems: []
