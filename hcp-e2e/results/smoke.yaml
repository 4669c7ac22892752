---
outcome: "PASSED"
commit: "8701754f"
inputs: "b91c2e4b679f3a96"
date: "2026-12-26"
hardware: "2 cores, 24 GiB"
seconds: 460
figures:
- "in the rollout 0 of 1323 requests failed on new connections and 0 of 1323 on long-lived\
  \ ones (3 declined and sent again)"
- "all 134 acknowledged writes were stored and reached all watches"
problems: []
