---
outcome: "PASSED"
commit: "2d76fde8"
inputs: "ee3e88e4cc26235c"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 105
figures:
- "7 manifest changes were reconciled automatically; status and events matched the\
  \ golden file, and no event was duplicated"
problems: []
