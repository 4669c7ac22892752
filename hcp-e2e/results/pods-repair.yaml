---
outcome: "PASSED"
commit: "259a1b63"
inputs: "unknown"
date: "2026-11-23"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "12 objects repaired twice, 4 with keys refuse edits and block with a remedy when they are gone"
problems: []
