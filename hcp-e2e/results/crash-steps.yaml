---
outcome: "PASSED"
commit: "9c33585e"
inputs: "c9ddf49348418432"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 77
figures:
- "14 kinds of step were interrupted by 28 kills; the next JVM always resumed with\
  \ the same CA and data, and no process was orphaned"
problems: []
