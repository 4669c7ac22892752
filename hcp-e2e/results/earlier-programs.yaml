---
outcome: "PASSED"
commit: "0642bc0c"
inputs: "6c5fe85f3ae0a276"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 445
figures:
- "12 example programs and documentation snippets ran unchanged"
problems: []
