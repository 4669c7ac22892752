---
outcome: "PASSED"
commit: "8dd2a1dd"
inputs: "552ff6775a38653e"
date: "2026-12-28"
hardware: "2 cores, 24 GiB"
seconds: 424
figures:
- "during the rollout, 0 of 781 requests failed on new connections and 0 of 781 on\
  \ long-lived ones (4 declined and sent again)"
- "all 80 acknowledged writes were stored and reached all watches"
problems: []
