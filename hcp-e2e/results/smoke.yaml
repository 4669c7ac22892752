---
outcome: "PASSED"
commit: "dc2ee56e"
inputs: "50f64e516141abcb"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 301
figures:
- "during the rollout, 0 of 581 requests failed on new connections and 0 of 581 on\
  \ long-lived ones (2 declined and sent again)"
- "all 60 acknowledged writes were stored and reached all watches"
problems: []
