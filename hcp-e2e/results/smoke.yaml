---
outcome: "PASSED"
commit: "005b0bb5"
inputs: "a1ac0753e638a961"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 344
figures:
- "during the rollout, 0 of 421 requests failed on new connections and 0 of 422 on\
  \ long-lived ones (1 declined and sent again)"
- "all 44 acknowledged writes were stored and reached all watches"
problems: []
