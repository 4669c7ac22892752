---
outcome: "PASSED"
commit: "679d7582"
inputs: "5213cd9cd3dbbf10"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 748
figures:
- "during 5 renewals, 0 of 41362 requests failed on new connections and 0 of 37912\
  \ on long-lived ones; 0 invalid certificates were served"
- "the renewals of 500 tenants created at once are spread over 18 days, with at most\
  \ 7 in any hour; the last is due 121 days before expiry"
problems: []
