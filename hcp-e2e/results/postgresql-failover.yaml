---
outcome: "PASSED"
commit: "4fbdc3f7"
inputs: "1d5299c1cc11a637"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 139
figures:
- "writes succeeded again after 1 s, and all watches had all events after 29 s; kine\
  \ restarted 1 times"
- "writes succeeded 2 s after new sessions were writable again"
problems: []
