---
outcome: "PASSED"
commit: "9418d60b"
inputs: "unknown"
date: "2026-11-23"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "20 creations and deletions killed, 15 with a CA, all CAs kept, 0 orphans"
problems: []
