---
outcome: "PASSED"
commit: "5f2d45fa"
inputs: "bb7a81f6550bb987"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 754
figures:
- "after 100,000 updates of one key the database held 150 MiB, and after twice as\
  \ many 168 MiB"
problems: []
