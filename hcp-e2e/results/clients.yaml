---
outcome: "PASSED"
commit: "287b22ce"
inputs: "63638d417eea192f"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 323
figures:
- "5 combinations of framework and client pass the contract suite"
problems: []
