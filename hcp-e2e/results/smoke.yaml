---
outcome: "PASSED"
commit: "9b1ac9f6"
inputs: "801efeb25564d363"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 307
figures:
- "during the rollout, 0 of 541 requests failed on new connections and 0 of 541 on\
  \ long-lived ones (1 declined and sent again)"
- "all 56 acknowledged writes were stored and reached all watches"
problems: []
