---
outcome: "PASSED"
commit: "8d0f1ee7"
inputs: "874197228cce95e8"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 99
figures:
- "7 manifest changes were reconciled automatically; status and events matched the\
  \ golden file, and no event was duplicated"
problems: []
