---
outcome: "PASSED"
commit: "946ae030"
inputs: "5f3e646da969e927"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 69
figures:
- "14 kinds of step were interrupted by 28 kills; the next JVM always resumed with\
  \ the same CA and data, and no process was orphaned"
problems: []
