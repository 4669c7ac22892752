---
outcome: "PASSED"
commit: "56d537b1"
inputs: "5df42ac62238433b"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 751
figures:
- "during the rollout, 0 of 461 requests failed on new connections and 0 of 461 on\
  \ long-lived ones (3 declined and sent again)"
- "all 48 acknowledged writes were stored and reached all watches"
problems: []
