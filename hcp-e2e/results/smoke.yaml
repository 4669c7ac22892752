---
outcome: "PASSED"
commit: "447a746e"
inputs: "a1ac0753e638a961"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 386
figures:
- "during the rollout, 0 of 621 requests failed on new connections and 0 of 621 on\
  \ long-lived ones (2 declined and sent again)"
- "all 64 acknowledged writes were stored and reached all watches"
problems: []
