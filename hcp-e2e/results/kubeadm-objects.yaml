---
outcome: "PASSED"
commit: "04a0d1cd"
inputs: "unknown"
date: "2026-12-18"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "1.36.3: 371 fields of 24 objects, 41 differ as listed"
problems: []
