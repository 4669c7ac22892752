---
outcome: "PASSED"
commit: "d5a5d2ee"
inputs: "e19097be704e6640"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 439
figures:
- "after 8 kills the move finished, with all 1244 acknowledged writes"
problems: []
