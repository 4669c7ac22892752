---
outcome: "PASSED"
commit: "e389882e"
inputs: "20406b70bb352f9e"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 396
figures:
- "during the rollout, 0 of 842 requests failed on new connections and 0 of 842 on\
  \ long-lived ones (1 declined and sent again)"
- "all 86 acknowledged writes were stored and reached all watches"
problems: []
