---
outcome: "PASSED"
commit: "4e4ebda4"
inputs: "922ed270ca7abb0c"
date: "2027-01-10"
hardware: "2 cores (Intel Xeon Processor), 24 GiB"
seconds: 102
figures:
- "14 kinds of step were interrupted by 28 kills; the next JVM always resumed with\
  \ the same CA and data, and no process was orphaned"
problems: []
