---
outcome: "PASSED"
commit: "6b464f8d"
inputs: "bc8d0261feb896c5"
date: "2026-12-26"
hardware: "2 cores, 24 GiB"
seconds: 351
figures:
- "in the rollout 0 of 741 requests failed on new connections and 0 of 741 on long-lived\
  \ ones (2 declined and sent again)"
- "all 76 acknowledged writes were stored and reached all watches"
problems: []
