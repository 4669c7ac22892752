---
outcome: "PASSED"
commit: "193757c0"
inputs: "unknown"
date: "2026-12-26"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "9715 histories in 60 minutes, 0 kinds of violation"
problems: []
