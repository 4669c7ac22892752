---
outcome: "PASSED"
commit: "ff0b5ec8"
inputs: "unknown"
date: "2026-12-20"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "3 tenants of 3 members serve again 8.1 s after the call, each with its 200 objects; watches from before list anew"
problems: []
