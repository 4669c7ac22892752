---
outcome: "PASSED"
commit: "4119a60b"
inputs: "e978bb6f8cf94326"
date: "2027-01-10"
hardware: "2 cores (Intel Xeon Processor), 24 GiB"
seconds: 9
figures:
- "a tenant became ready as uid 65534, and left no process behind"
problems: []
