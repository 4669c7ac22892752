---
outcome: "PASSED"
commit: "e2406b4a"
inputs: "5145c45a282d2d93"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 108
figures:
- "the certificate was served only for its host name, and its replacement was served\
  \ after the Secret changed"
problems: []
