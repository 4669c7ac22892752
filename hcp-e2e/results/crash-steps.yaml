---
outcome: "PASSED"
commit: "d87ff504"
inputs: "1a5a7194fbfbbcec"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 66
figures:
- "14 kinds of step were interrupted by 28 kills; the next JVM always resumed with\
  \ the same CA and data, and no process was orphaned"
problems: []
