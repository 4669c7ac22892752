---
outcome: "PASSED"
commit: "77ef6339"
inputs: "e412f3a97e3ae256"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 8
figures:
- "a tenant became ready as uid 65534, and left no process behind"
problems: []
