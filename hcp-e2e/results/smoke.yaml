---
outcome: "PASSED"
commit: "322a53f8"
inputs: "bbeae2653bec5b3c"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 289
figures:
- "during the rollout, 0 of 501 requests failed on new connections and 0 of 501 on\
  \ long-lived ones (1 declined and sent again)"
- "all 52 acknowledged writes were stored and reached all watches"
problems: []
