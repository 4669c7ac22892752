---
outcome: "PASSED"
commit: "033fd203"
inputs: "158c52d08e201d59"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 345
figures:
- "during the rollout, 0 of 501 requests failed on new connections and 0 of 501 on\
  \ long-lived ones (1 declined and sent again)"
- "all 52 acknowledged writes were stored and reached all watches"
problems: []
