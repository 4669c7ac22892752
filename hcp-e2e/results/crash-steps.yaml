---
outcome: "PASSED"
commit: "f9df4bc0"
inputs: "29376e3a17740b2f"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 114
figures:
- "14 kinds of step were interrupted by 28 kills; the next JVM always resumed with\
  \ the same CA and data, and no process was orphaned"
problems: []
