---
outcome: "PASSED"
commit: "a20ad4c1"
inputs: "9c8bc6e0f28bcab3"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 45
figures:
- "one tenant was upgraded from 1.34.4 to 1.37.2 and kept its CA and Secrets"
problems: []
