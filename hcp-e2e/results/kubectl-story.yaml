---
outcome: "PASSED"
commit: "2f4f931d"
inputs: "feef13c621c5f74c"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 75
figures:
- "7 manifest changes were reconciled automatically; status and events matched the\
  \ golden file, and no event was duplicated"
problems: []
