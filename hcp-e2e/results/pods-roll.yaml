---
outcome: "PASSED"
commit: "0e8da76a"
inputs: "237d9240105bab58"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 723
figures:
- "2 replicas, during a flag change and an upgrade to 1.37.2: 0 of 6946 requests failed\
  \ on new connections and 0 of 1158 on long-lived ones"
- "3 replicas, during a flag change and an upgrade to 1.37.2: 0 of 8135 requests failed\
  \ on new connections and 0 of 1356 on long-lived ones"
- "while scaling from 1 replica to 3 and back: 0 of 1496 requests failed on new connections\
  \ and 0 of 250 on long-lived ones"
problems: []
