---
outcome: "PASSED"
commit: "4e985ff3"
inputs: "c18cb735f1734175"
date: "2026-12-27"
hardware: "2 cores, 24 GiB"
seconds: 389
figures:
- "during the rollout, 0 of 741 requests failed on new connections and 0 of 741 on\
  \ long-lived ones (4 declined and sent again)"
- "all 76 acknowledged writes were stored and reached all watches"
problems: []
