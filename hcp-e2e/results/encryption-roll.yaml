---
outcome: "PASSED"
commit: "eef28534"
inputs: "032b66da6a3b7cc8"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 126
figures:
- "0 of 2728 requests failed on new connections and 0 of 910 on long-lived ones (5\
  \ declined and sent again)"
problems: []
