---
outcome: "PASSED"
commit: "54ff39d4"
inputs: "771d4ddb9c5e7fc1"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 211
figures:
- "during the rollout, 0 of 401 requests failed on new connections and 0 of 401 on\
  \ long-lived ones (1 declined and sent again)"
- "all 42 acknowledged writes were stored and reached all watches"
problems: []
