---
outcome: "PASSED"
commit: "98c0fe78"
inputs: "5df42ac62238433b"
date: "2027-01-10"
hardware: "2 cores (Intel Xeon Processor), 24 GiB"
seconds: 842
figures:
- "during the rollout, 0 of 522 requests failed on new connections and 0 of 522 on\
  \ long-lived ones (1 declined and sent again)"
- "all 54 acknowledged writes were stored and reached all watches"
problems: []
