---
outcome: "PASSED"
commit: "91475055"
inputs: "6e294193f821c599"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 354
figures:
- "during 3 renewals on 3 replicas, 0 of 6254 requests failed on new connections and\
  \ 0 of 3127 on long-lived ones"
problems: []
