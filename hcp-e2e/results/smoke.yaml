---
outcome: "PASSED"
commit: "0255ced8"
inputs: "0e087bf62d86c1f0"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 304
figures:
- "during the rollout, 0 of 501 requests failed on new connections and 0 of 501 on\
  \ long-lived ones (1 declined and sent again)"
- "all 52 acknowledged writes were stored and reached all watches"
problems: []
