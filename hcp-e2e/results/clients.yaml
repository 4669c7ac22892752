---
outcome: "PASSED"
commit: "158a40e1"
inputs: "2d04d334f7630964"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 318
figures:
- "6 combinations of framework and client pass the contract suite"
problems: []
