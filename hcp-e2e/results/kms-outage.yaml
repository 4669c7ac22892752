---
outcome: "PASSED"
commit: "59a4e473"
inputs: "ee15e72dc4c46ec2"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 192
figures:
- "during the outage, 0 of 1252 requests failed on new connections and 0 of 1252 on\
  \ long-lived ones"
problems: []
