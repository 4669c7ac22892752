---
outcome: "PASSED"
commit: "f010ef71"
inputs: "67df486f27d06f40"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 100
figures:
- "deleting a tenant took 0.90 times as long as killing its pods"
problems: []
