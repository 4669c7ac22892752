---
outcome: "PASSED"
commit: "4d2040e8"
inputs: "5a05005fe0e3e835"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 1802
figures:
- "2358 random histories ran in 30 minutes, and violated 0 invariants"
problems: []
