---
outcome: "PASSED"
commit: "a61e2e72"
inputs: "20991834cd135861"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 76
figures:
- "7 manifest changes were reconciled automatically; status and events matched the\
  \ golden file, and no event was duplicated"
problems: []
