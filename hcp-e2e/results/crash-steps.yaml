---
outcome: "PASSED"
commit: "26aafabc"
inputs: "576949098e13d7f9"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 86
figures:
- "14 kinds of step were interrupted by 28 kills; the next JVM always resumed with\
  \ the same CA and data, and no process was orphaned"
problems: []
