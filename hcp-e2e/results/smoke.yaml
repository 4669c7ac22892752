---
outcome: "PASSED"
commit: "6685e402"
inputs: "a1ac0753e638a961"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 937
figures:
- "during the rollout, 0 of 541 requests failed on new connections and 0 of 541 on\
  \ long-lived ones (3 declined and sent again)"
- "all 56 acknowledged writes were stored and reached all watches"
problems: []
