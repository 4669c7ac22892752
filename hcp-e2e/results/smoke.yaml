---
outcome: "PASSED"
commit: "7d1ccc3b"
inputs: "0d8d4b00f33faa19"
date: "2026-12-28"
hardware: "2 cores, 24 GiB"
seconds: 370
figures:
- "during the rollout, 0 of 602 requests failed on new connections and 0 of 602 on\
  \ long-lived ones (1 declined and sent again)"
- "all 62 acknowledged writes were stored and reached all watches"
problems: []
