---
outcome: "PASSED"
commit: "0e84359a"
inputs: "8d254524d44cbfd1"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 73
figures:
- "7 manifest changes were reconciled automatically; status and events matched the\
  \ golden file, and no event was duplicated"
problems: []
