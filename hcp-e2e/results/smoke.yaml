---
outcome: "PASSED"
commit: "4317d2ff"
inputs: "6a8e73f2b52d0f45"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 404
figures:
- "during the rollout, 0 of 661 requests failed on new connections and 0 of 661 on\
  \ long-lived ones (1 declined and sent again)"
- "all 68 acknowledged writes were stored and reached all watches"
problems: []
