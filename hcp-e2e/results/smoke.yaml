---
outcome: "PASSED"
commit: "45bffdcc"
inputs: "b91c2e4b679f3a96"
date: "2026-12-26"
hardware: "2 cores, 24 GiB"
seconds: 326
figures:
- "in the rollout 0 of 802 requests failed on new connections and 0 of 802 on long-lived\
  \ ones (4 declined and sent again)"
- "all 82 acknowledged writes were stored and reached all watches"
problems: []
