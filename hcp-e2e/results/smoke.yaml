---
outcome: "PASSED"
commit: "31071884"
inputs: "352d4c5c5317c699"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 668
figures:
- "during the rollout, 0 of 782 requests failed on new connections and 0 of 782 on\
  \ long-lived ones (2 declined and sent again)"
- "all 80 acknowledged writes were stored and reached all watches"
problems: []
