---
outcome: "PASSED"
commit: "193757c0"
inputs: "unknown"
date: "2026-12-25"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "certificates issued by a wrong clock: history 31, shrunk to 5 steps; no last snapshot after a deletion in the foreground: history 41, shrunk to 1 steps; a restore from a backup runs again: history 105, shrunk to 4 steps"
problems: []
