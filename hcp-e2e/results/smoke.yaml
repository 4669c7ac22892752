---
outcome: "PASSED"
commit: "6c301729"
inputs: "bc8fd33e83f06411"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 342
figures:
- "during the rollout, 0 of 661 requests failed on new connections and 0 of 661 on\
  \ long-lived ones (1 declined and sent again)"
- "all 68 acknowledged writes were stored and reached all watches"
problems: []
