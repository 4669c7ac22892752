---
outcome: "PASSED"
commit: "0388937a"
inputs: "158c52d08e201d59"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 553
figures:
- "during the rollout, 0 of 1041 requests failed on new connections and 0 of 1041\
  \ on long-lived ones (5 declined and sent again)"
- "all 106 acknowledged writes were stored and reached all watches"
problems: []
