---
outcome: "PASSED"
commit: "acca8099"
inputs: "d109ad1a5c23ae65"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 155
figures:
- "writes succeeded again after 2 s, and all watches had all events after 31 s; kine\
  \ restarted 1 times"
- "writes succeeded 0 s after new sessions were writable again"
problems: []
