---
outcome: "PASSED"
commit: "101e26fd"
inputs: "925ea16bff95b627"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 373
figures:
- "during the rollout, 0 of 681 requests failed on new connections and 0 of 681 on\
  \ long-lived ones (4 declined and sent again)"
- "all 70 acknowledged writes were stored and reached all watches"
problems: []
