---
outcome: "PASSED"
commit: "2060b853"
inputs: "133b174283d46224"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 183
figures:
- "during the rollout, 0 of 341 requests failed on new connections and 0 of 341 on\
  \ long-lived ones (2 declined and sent again)"
- "all 36 acknowledged writes were stored and reached all watches"
problems: []
