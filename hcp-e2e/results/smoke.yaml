---
outcome: "PASSED"
commit: "c5d31650"
inputs: "7330d34d05f6d54c"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 484
figures:
- "during the rollout, 0 of 541 requests failed on new connections and 0 of 541 on\
  \ long-lived ones (3 declined and sent again)"
- "all 56 acknowledged writes were stored and reached all watches"
problems: []
