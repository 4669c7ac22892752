---
outcome: "PASSED"
commit: "e1cae3b8"
inputs: "9ed17cbdfb190cfc"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 485
figures:
- "113 random histories ran in 8 minutes, and violated 0 invariants"
problems: []
