---
outcome: "PASSED"
commit: "df06d3ad"
inputs: "fa5dd699eb5174b3"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 227
figures:
- "during the rollout, 0 of 421 requests failed on new connections and 0 of 421 on\
  \ long-lived ones (3 declined and sent again)"
- "all 44 acknowledged writes were stored and reached all watches"
problems: []
