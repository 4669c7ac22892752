---
outcome: "PASSED"
commit: "5222343d"
inputs: "71673c8a48cf60f1"
date: "2026-12-28"
hardware: "2 cores, 24 GiB"
seconds: 98
figures:
- "13 kinds of step were interrupted by 26 kills; the next JVM always resumed with\
  \ the same CA and data, and no process was orphaned"
problems: []
