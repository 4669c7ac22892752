---
outcome: "PASSED"
commit: "728a05e7"
inputs: "dbe3a2939069ced2"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 280
figures:
- "5 combinations of framework and client pass the contract suite"
problems: []
