---
outcome: "PASSED"
commit: "d5ea3ff8"
inputs: "13ead82c643a37dc"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 19
figures:
- "the certificate was served only for its host name, and its replacement was served\
  \ after the Secret changed"
problems: []
