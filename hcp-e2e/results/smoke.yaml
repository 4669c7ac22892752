---
outcome: "PASSED"
commit: "8b3236cd"
inputs: "a1ac0753e638a961"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 372
figures:
- "during the rollout, 0 of 982 requests failed on new connections and 0 of 982 on\
  \ long-lived ones (4 declined and sent again)"
- "all 100 acknowledged writes were stored and reached all watches"
problems: []
