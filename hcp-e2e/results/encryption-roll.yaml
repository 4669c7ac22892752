---
outcome: "PASSED"
commit: "d5ea3ff8"
inputs: "f4d5ed9c43f38439"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 149
figures:
- "0 of 3317 requests failed on new connections and 0 of 1106 on long-lived ones (3\
  \ declined and sent again)"
problems: []
