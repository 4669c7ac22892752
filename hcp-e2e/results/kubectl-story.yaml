---
outcome: "PASSED"
commit: "a1ce7384"
inputs: "bb62f9382a2aa8b9"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 81
figures:
- "7 manifest changes were reconciled automatically; status and events matched the\
  \ golden file, and no event was duplicated"
problems: []
