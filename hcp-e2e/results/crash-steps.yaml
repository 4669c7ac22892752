---
outcome: "PASSED"
commit: "c766222f"
inputs: "70811c2b1fc54e50"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 51
figures:
- "14 kinds of step were interrupted by 28 kills; the next JVM always resumed with\
  \ the same CA and data, and no process was orphaned"
problems: []
