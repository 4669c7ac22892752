---
outcome: "PASSED"
commit: "043c560d"
inputs: "7c5c6d0e9a653acb"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 782
figures:
- "a node joined, and `exec` and DNS worked, on 8 of 8 imitated platforms"
problems: []
