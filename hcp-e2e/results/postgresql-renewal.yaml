---
outcome: "PASSED"
commit: "c460f889"
inputs: "a46e505bed0bdb90"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 401
figures:
- "during 3 renewals on 3 replicas, 0 of 6123 requests failed on new connections and\
  \ 0 of 3062 on long-lived ones"
problems: []
