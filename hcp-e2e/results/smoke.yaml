---
outcome: "PASSED"
commit: "679d7582"
inputs: "956fcc9b3000e97a"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 337
figures:
- "during the rollout, 0 of 622 requests failed on new connections and 0 of 622 on\
  \ long-lived ones (1 declined and sent again)"
- "all 64 acknowledged writes were stored and reached all watches"
problems: []
