---
outcome: "PASSED"
commit: "609de0fc"
inputs: "b05722437de9cb09"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 164
figures:
- "during the outage, 0 of 1222 requests failed on new connections and 0 of 1222 on\
  \ long-lived ones"
problems: []
