---
outcome: "PASSED"
commit: "ce79b9a1"
inputs: "5ea05007727074b5"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 360
figures:
- "535 random histories ran in 6 minutes, and violated 0 invariants"
problems: []
