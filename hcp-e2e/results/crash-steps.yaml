---
outcome: "PASSED"
commit: "a23dd7f9"
inputs: "ab194a295367bf12"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 62
figures:
- "13 kinds of step were interrupted by 26 kills; the next JVM always resumed with\
  \ the same CA and data, and no process was orphaned"
problems: []
