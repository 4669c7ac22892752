---
outcome: "PASSED"
commit: "2d1ec183"
inputs: "1e5fd480a130e87d"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 361
figures:
- "129 random histories ran in 6 minutes, and violated 0 invariants"
problems: []
