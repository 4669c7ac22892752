---
outcome: "PASSED"
commit: "42ed2dce"
inputs: "3f9c60e692334c59"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 108
figures:
- "writes succeeded again after 1 s, and all watches had all events after 31 s; kine\
  \ restarted 1 times"
- "writes succeeded 0 s after new sessions were writable again"
problems: []
