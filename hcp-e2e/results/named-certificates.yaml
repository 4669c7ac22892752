---
outcome: "PASSED"
commit: "906b42c6"
inputs: "c5f976ae72498db4"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 99
figures:
- "the certificate was served only for its host name, and its replacement was served\
  \ after the Secret changed"
problems: []
