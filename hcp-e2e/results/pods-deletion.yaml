---
outcome: "PASSED"
commit: "432cbefe"
inputs: "aa4e3a2bf6b01a7e"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 92
figures:
- "deleting a tenant took 0.99 times as long as killing its pods"
problems: []
