---
outcome: "PASSED"
commit: "a6599262"
inputs: "dd06cad03e5fdda0"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 111
figures:
- "writes succeeded again after 2 s, and all watches had all events after 29 s; kine\
  \ restarted 1 times"
- "writes succeeded 1 s after new sessions were writable again"
problems: []
