---
outcome: "PASSED"
commit: "2d6a570f"
inputs: "c6a1163e4b0709f5"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 16
figures:
- "a tenant became ready as uid 65534, and left no process behind"
problems: []
