---
outcome: "PASSED"
commit: "dc48bd1e"
inputs: "158c52d08e201d59"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 418
figures:
- "during the rollout, 0 of 641 requests failed on new connections and 0 of 641 on\
  \ long-lived ones (1 declined and sent again)"
- "all 66 acknowledged writes were stored and reached all watches"
problems: []
