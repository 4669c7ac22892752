---
outcome: "PASSED"
commit: "e124b25e"
inputs: "32e1d88aeefe21c8"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 80
figures:
- "14 kinds of step were interrupted by 28 kills; the next JVM always resumed with\
  \ the same CA and data, and no process was orphaned"
problems: []
