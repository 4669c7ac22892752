---
outcome: "PASSED"
commit: "31df3a7e"
inputs: "520cedad7facc25b"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 117
figures:
- "0 of 2672 requests failed on new connections and 0 of 891 on long-lived ones (1\
  \ declined and sent again)"
problems: []
