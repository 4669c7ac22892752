---
outcome: "PASSED"
commit: "2ded67bb"
inputs: "1d07716e0136c5f0"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 174
figures:
- "during the rollout, 0 of 361 requests failed on new connections and 0 of 361 on\
  \ long-lived ones (1 declined and sent again)"
- "all 38 acknowledged writes were stored and reached all watches"
problems: []
