---
outcome: "PASSED"
commit: "a8820874"
inputs: "5b6ab88567c45c82"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 154
figures:
- "during the outage, 0 of 1252 requests failed on new connections and 0 of 1252 on\
  \ long-lived ones"
problems: []
