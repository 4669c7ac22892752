---
outcome: "PASSED"
commit: "d643e66a"
inputs: "864db851117b17af"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 110
figures:
- "writes succeeded again after 2 s, and all watches had all events after 29 s; kine\
  \ restarted 1 times"
- "writes succeeded 2 s after new sessions were writable again"
problems: []
