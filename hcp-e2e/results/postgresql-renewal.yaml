---
outcome: "PASSED"
commit: "660ad0ec"
inputs: "d5cf252c8fd8f0de"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 405
figures:
- "during 3 renewals on 3 replicas, 0 of 6060 requests failed on new connections and\
  \ 0 of 3030 on long-lived ones"
problems: []
