---
outcome: "PASSED"
commit: "6b01891e"
inputs: "unknown"
date: "2026-11-23"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "one tenant from 1.34.4 to 1.37.2, nothing lost"
problems: []
