---
outcome: "PASSED"
commit: "2d1ec183"
inputs: "f77352e15a6b945a"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 102
figures:
- "7 manifest changes were reconciled automatically; status and events matched the\
  \ golden file, and no event was duplicated"
problems: []
