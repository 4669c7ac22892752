---
outcome: "PASSED"
commit: "d5ea3ff8"
inputs: "98b4a93a93be5cc6"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 86
figures:
- "7 manifest changes were reconciled automatically; status and events matched the\
  \ golden file, and no event was duplicated"
problems: []
