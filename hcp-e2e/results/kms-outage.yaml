---
outcome: "PASSED"
commit: "017d2de2"
inputs: "9c2acf00474c19d0"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 234
figures:
- "during the outage, 0 of 1246 requests failed on new connections and 0 of 1246 on\
  \ long-lived ones"
problems: []
