---
outcome: "PASSED"
commit: "5675ed32"
inputs: "95f3975512b0c740"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 193
figures:
- "writes succeeded again after 2 s, and all watches had all events after 31 s; kine\
  \ restarted 1 times"
- "writes succeeded 1 s after new sessions were writable again"
problems: []
