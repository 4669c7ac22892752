---
outcome: "PASSED"
commit: "2047c8eb"
inputs: "a1ac0753e638a961"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 1148
figures:
- "during the rollout, 0 of 922 requests failed on new connections and 0 of 922 on\
  \ long-lived ones (1 declined and sent again)"
- "all 94 acknowledged writes were stored and reached all watches"
problems: []
