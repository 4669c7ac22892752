---
outcome: "PASSED"
commit: "8d0f1ee7"
inputs: "e4a3ece102fb2db3"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 189
figures:
- "0 of 4213 requests failed on new connections and 0 of 1405 on long-lived ones (2\
  \ declined and sent again)"
problems: []
