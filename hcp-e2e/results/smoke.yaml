---
outcome: "PASSED"
commit: "b369e8ad"
inputs: "97b68917c9ac3ac0"
date: "2027-01-04"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 416
figures:
- "during the rollout, 0 of 641 requests failed on new connections and 0 of 641 on\
  \ long-lived ones (2 declined and sent again)"
- "all 66 acknowledged writes were stored and reached all watches"
problems: []
