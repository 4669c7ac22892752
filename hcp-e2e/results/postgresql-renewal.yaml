---
outcome: "PASSED"
commit: "eeb7f4d3"
inputs: "14293a01130834f2"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 376
figures:
- "during 3 renewals on 3 replicas, 0 of 5703 requests failed on new connections and\
  \ 0 of 2852 on long-lived ones"
problems: []
