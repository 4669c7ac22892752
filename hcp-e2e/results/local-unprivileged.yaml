---
outcome: "PASSED"
commit: "72fe0e2b"
inputs: "2be6a90cab257db5"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 6
figures:
- "a tenant became ready as uid 65534, and left no process behind"
problems: []
