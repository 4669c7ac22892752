---
outcome: "PASSED"
commit: "ea3ea42f"
inputs: "aa7da316e54b1ff5"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 362
figures:
- "326 random histories ran in 6 minutes, and violated 0 invariants"
problems: []
