---
outcome: "PASSED"
commit: "2a69565f"
inputs: "5d33c067e8c41c4b"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 228
figures:
- "6 pods were kept through an upgrade and a downgrade of the library; 8 deleted or\
  \ edited objects were repaired"
problems: []
