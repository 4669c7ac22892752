---
outcome: "PASSED"
commit: "6602fd31"
inputs: "0dd96e3831fbf3d1"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 76
figures:
- "14 kinds of step were interrupted by 28 kills; the next JVM always resumed with\
  \ the same CA and data, and no process was orphaned"
problems: []
