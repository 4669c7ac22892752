---
outcome: "PASSED"
commit: "f77dc30b"
inputs: "638c5c8a18d53a00"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 903
figures:
- "452 random histories ran in 15 minutes, and violated 0 invariants"
problems: []
