---
outcome: "PASSED"
commit: "1f34c98d"
inputs: "762a106fca577fad"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 107
figures:
- "writes succeeded again after 2 s, and all watches had all events after 30 s; kine\
  \ restarted 1 times"
- "writes succeeded 1 s after new sessions were writable again"
problems: []
