---
outcome: "PASSED"
commit: "ba630869"
inputs: "2749a36d53db5ed8"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 642
figures:
- "a node joined, and `exec` and DNS worked, on 8 of 8 imitated platforms"
problems: []
