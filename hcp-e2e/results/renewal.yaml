---
outcome: "PASSED"
commit: "fcffbf02"
inputs: "2fb7b95103d649d7"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 763
figures:
- "during 5 renewals, 0 of 40751 requests failed on new connections and 0 of 37395\
  \ on long-lived ones (11 declined and sent again); 0 invalid certificates were served"
- "the renewals of 500 tenants created at once are spread over 18 days, with at most\
  \ 7 in any hour; the last is due 121 days before expiry"
problems: []
