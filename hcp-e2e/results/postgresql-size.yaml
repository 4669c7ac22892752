---
outcome: "PASSED"
commit: "ca763023"
inputs: "5e52d1b2406f055b"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 1011
figures:
- "after 100,000 updates of one key the database held 150 MiB, and after twice as\
  \ many 161 MiB"
problems: []
