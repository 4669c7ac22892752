---
outcome: "PASSED"
commit: "002a8efd"
inputs: "78549575b62b561d"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 107
figures:
- "writes succeeded again after 1 s, and all watches had all events after 30 s; kine\
  \ restarted 1 times"
- "writes succeeded 1 s after new sessions were writable again"
problems: []
