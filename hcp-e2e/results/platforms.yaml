---
outcome: "PASSED"
commit: "5a817ad5"
inputs: "24d99904c1e50939"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 379
figures:
- "a node joined, and `exec` and DNS worked, on 8 of 8 imitated platforms"
problems: []
