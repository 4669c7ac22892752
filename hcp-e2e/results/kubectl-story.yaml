---
outcome: "PASSED"
commit: "f70f75a7"
inputs: "75e118f1f12e77dd"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 67
figures:
- "7 manifest changes were reconciled automatically; status and events matched the\
  \ golden file, and no event was duplicated"
problems: []
