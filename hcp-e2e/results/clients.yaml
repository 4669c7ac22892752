---
outcome: "PASSED"
commit: "3d527ecf"
inputs: "2e1c4646382e9ac8"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 340
figures:
- "6 combinations of framework and client pass the contract suite"
problems: []
