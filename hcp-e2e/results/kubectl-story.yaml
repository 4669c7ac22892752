---
outcome: "PASSED"
commit: "f88a3029"
inputs: "39710e59ec212fdc"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 72
figures:
- "7 manifest changes were reconciled automatically; status and events matched the\
  \ golden file, and no event was duplicated"
problems: []
