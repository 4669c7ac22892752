---
outcome: "PASSED"
commit: "907673b1"
inputs: "unknown"
date: "2026-12-24"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "deleted in 1.13 of what its pods take"
problems: []
