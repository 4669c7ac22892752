---
outcome: "PASSED"
commit: "ad7a0085"
inputs: "a232cba175f28cd3"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 26
figures:
- "the certificate was served only for its host name, and its replacement was served\
  \ after the Secret changed"
problems: []
