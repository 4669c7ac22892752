---
outcome: "PASSED"
commit: "ff13c565"
inputs: "492a4bc1cccf0f33"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 360
figures:
- "466 random histories ran in 6 minutes, and violated 0 invariants"
problems: []
