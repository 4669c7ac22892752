---
outcome: "PASSED"
commit: "d469c98c"
inputs: "bd1e6eb866b82ff8"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 356
figures:
- "6 combinations of framework and client pass the contract suite"
problems: []
