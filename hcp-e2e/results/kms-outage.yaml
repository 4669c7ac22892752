---
outcome: "PASSED"
commit: "7c4d6a25"
inputs: "3b384a2517f73f53"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 157
figures:
- "during the outage, 0 of 1222 requests failed on new connections and 0 of 1222 on\
  \ long-lived ones"
problems: []
