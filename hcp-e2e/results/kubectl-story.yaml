---
outcome: "PASSED"
commit: "a23dd7f9"
inputs: "7938adfdb12dc7e8"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 90
figures:
- "7 manifest changes were reconciled automatically; status and events matched the\
  \ golden file, and no event was duplicated"
problems: []
