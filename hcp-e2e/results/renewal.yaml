---
outcome: "PASSED"
commit: "3ed109bc"
inputs: "d742c3bafab6b08e"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 778
figures:
- "during 5 renewals, 0 of 39275 requests failed on new connections and 0 of 30976\
  \ on long-lived ones (10 declined and sent again); 0 invalid certificates were served"
- "the renewals of 500 tenants created at once are spread over 18 days, with at most\
  \ 7 in any hour; the last is due 121 days before expiry"
problems: []
