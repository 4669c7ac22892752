---
outcome: "PASSED"
commit: "7bbbfee3"
inputs: "d7566693aaf8b531"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 100
figures:
- "7 manifest changes were reconciled automatically; status and events matched the\
  \ golden file, and no event was duplicated"
problems: []
