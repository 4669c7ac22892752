---
outcome: "PASSED"
commit: "2629ac09"
inputs: "f581482be6c9766b"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 811
figures:
- "during the rollout, 0 of 482 requests failed on new connections and 0 of 482 on\
  \ long-lived ones (2 declined and sent again)"
- "all 50 acknowledged writes were stored and reached all watches"
problems: []
