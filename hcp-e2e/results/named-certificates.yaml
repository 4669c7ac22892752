---
outcome: "PASSED"
commit: "8d0f1ee7"
inputs: "45aa3dcacbe32d91"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 93
figures:
- "the certificate was served only for its host name, and its replacement was served\
  \ after the Secret changed"
problems: []
