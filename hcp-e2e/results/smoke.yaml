---
outcome: "PASSED"
commit: "ceb9bedd"
inputs: "ce9c4dd65cb12823"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 371
figures:
- "during the rollout, 0 of 961 requests failed on new connections and 0 of 961 on\
  \ long-lived ones (2 declined and sent again)"
- "all 98 acknowledged writes were stored and reached all watches"
problems: []
