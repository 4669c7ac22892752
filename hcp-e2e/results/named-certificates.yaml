---
outcome: "PASSED"
commit: "b47ddf42"
inputs: "931a81c6b3c009b4"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 125
figures:
- "the certificate was served only for its host name, and its replacement was served\
  \ after the Secret changed"
problems: []
