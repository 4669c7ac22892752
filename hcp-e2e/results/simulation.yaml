---
outcome: "PASSED"
commit: "2842fa9e"
inputs: "e91be25667d64c41"
date: "2027-01-03"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 1502
figures:
- "996 random histories ran in 25 minutes, and violated 0 invariants"
problems: []
