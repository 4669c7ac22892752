---
outcome: "PASSED"
commit: "21a7f117"
inputs: "b6b2275bc1fc6b83"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 75
figures:
- "7 manifest changes were reconciled automatically; status and events matched the\
  \ golden file, and no event was duplicated"
problems: []
