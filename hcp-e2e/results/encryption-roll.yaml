---
outcome: "PASSED"
commit: "d7dc5883"
inputs: "73aec871420eddc9"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 145
figures:
- "0 of 3182 requests failed on new connections and 0 of 1061 on long-lived ones (5\
  \ declined and sent again)"
problems: []
