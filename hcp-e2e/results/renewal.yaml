---
outcome: "PASSED"
commit: "27ee2b23"
inputs: "d38a5525a06780ea"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 756
figures:
- "during 5 renewals, 0 of 41057 requests failed on new connections and 0 of 37636\
  \ on long-lived ones; 0 invalid certificates were served"
- "the renewals of 500 tenants created at once are spread over 18 days, with at most\
  \ 7 in any hour; the last is due 121 days before expiry"
problems: []
