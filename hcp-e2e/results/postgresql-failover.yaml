---
outcome: "PASSED"
commit: "fbfd62df"
inputs: "c68bffa24f96255b"
date: "2027-01-10"
hardware: "2 cores (Intel Xeon Processor), 24 GiB"
seconds: 115
figures:
- "writes succeeded again after 1 s, and all watches had all events after 27 s; kine\
  \ restarted 1 times"
- "writes succeeded 1 s after new sessions were writable again"
problems: []
