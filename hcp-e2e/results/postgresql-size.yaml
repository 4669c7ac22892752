---
outcome: "PASSED"
commit: "885fc696"
inputs: "eb33350a86afc289"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 1303
figures:
- "after 100,000 updates of one key the database held 150 MiB, and after twice as\
  \ many 153 MiB"
problems: []
