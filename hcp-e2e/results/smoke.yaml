---
outcome: "PASSED"
commit: "c5698660"
inputs: "6a8e73f2b52d0f45"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 1529
figures:
- "during the rollout, 0 of 1121 requests failed on new connections and 0 of 1121\
  \ on long-lived ones (5 declined and sent again)"
- "all 114 acknowledged writes were stored and reached all watches"
problems: []
