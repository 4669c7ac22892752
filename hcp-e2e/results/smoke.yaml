---
outcome: "PASSED"
commit: "4a16f373"
inputs: "4ce4b700e33ad942"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 276
figures:
- "during the rollout, 0 of 441 requests failed on new connections and 0 of 441 on\
  \ long-lived ones (3 declined and sent again)"
- "all 46 acknowledged writes were stored and reached all watches"
problems: []
