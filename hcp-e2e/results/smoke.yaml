---
outcome: "PASSED"
commit: "fed915cf"
inputs: "f4fe1668c3cd50a6"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 283
figures:
- "during the rollout, 0 of 381 requests failed on new connections and 0 of 381 on\
  \ long-lived ones (1 declined and sent again)"
- "all 40 acknowledged writes were stored and reached all watches"
problems: []
