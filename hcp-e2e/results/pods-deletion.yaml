---
outcome: "PASSED"
commit: "c08e5fbd"
inputs: "63dcc0a9584bfbaf"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 90
figures:
- "deleting a tenant took 1.06 times as long as killing its pods"
problems: []
