---
outcome: "PASSED"
commit: "f20114ba"
inputs: "158c52d08e201d59"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 1208
figures:
- "during the rollout, 0 of 701 requests failed on new connections and 0 of 701 on\
  \ long-lived ones (1 declined and sent again)"
- "all 72 acknowledged writes were stored and reached all watches"
problems: []
