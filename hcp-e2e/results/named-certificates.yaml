---
outcome: "PASSED"
commit: "69b00834"
inputs: "197aba3333c3e56b"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 106
figures:
- "the certificate was served only for its host name, and its replacement was served\
  \ after the Secret changed"
problems: []
