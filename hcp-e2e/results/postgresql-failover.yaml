---
outcome: "PASSED"
commit: "d8676543"
inputs: "4756ec5d63f6e0cc"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 168
figures:
- "writes succeeded again after 1 s, and all watches had all events after 29 s; kine\
  \ restarted 1 times"
- "writes succeeded 1 s after new sessions were writable again"
problems: []
