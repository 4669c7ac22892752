---
outcome: "PASSED"
commit: "51fa8bee"
inputs: "3348409970a133fb"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 633
figures:
- "a node joined, and `exec` and DNS worked, on 8 of 8 imitated platforms"
problems: []
