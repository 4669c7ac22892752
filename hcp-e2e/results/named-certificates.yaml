---
outcome: "PASSED"
commit: "0e84359a"
inputs: "9516b53c145d000c"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 95
figures:
- "the certificate was served only for its host name, and its replacement was served\
  \ after the Secret changed"
problems: []
