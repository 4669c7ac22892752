---
outcome: "PASSED"
commit: "f7ee40dd"
inputs: "a1ac0753e638a961"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 291
figures:
- "during the rollout, 0 of 442 requests failed on new connections and 0 of 442 on\
  \ long-lived ones (1 declined and sent again)"
- "all 46 acknowledged writes were stored and reached all watches"
problems: []
