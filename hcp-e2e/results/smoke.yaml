---
outcome: "PASSED"
commit: "b4f67779"
inputs: "65f3eec4f0da4c74"
date: "2026-12-28"
hardware: "2 cores, 24 GiB"
seconds: 393
figures:
- "during the rollout, 0 of 842 requests failed on new connections and 0 of 842 on\
  \ long-lived ones (1 declined and sent again)"
- "all 86 acknowledged writes were stored and reached all watches"
problems: []
