---
outcome: "PASSED"
commit: "209d7201"
inputs: "b99a466174840a19"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 697
figures:
- "2 replicas, during a flag change and an upgrade to 1.37.2: 0 of 7704 requests failed\
  \ on new connections and 0 of 1284 on long-lived ones (1 declined and sent again)"
- "3 replicas, during a flag change and an upgrade to 1.37.2: 0 of 8181 requests failed\
  \ on new connections and 0 of 1364 on long-lived ones (3 declined and sent again)"
- "while scaling from 1 replica to 3 and back: 0 of 1529 requests failed on new connections\
  \ and 0 of 255 on long-lived ones"
problems: []
