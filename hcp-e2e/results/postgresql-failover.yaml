---
outcome: "PASSED"
commit: "c40d4d85"
inputs: "40f658e5ccbc4905"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 113
figures:
- "writes succeeded again after 2 s, and all watches had all events after 29 s; kine\
  \ restarted 1 times"
- "writes succeeded 2 s after new sessions were writable again"
problems: []
