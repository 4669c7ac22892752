---
outcome: "PASSED"
commit: "d643e66a"
inputs: "c78e225e423ea489"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 411
figures:
- "during 3 renewals on 3 replicas, 0 of 6419 requests failed on new connections and\
  \ 0 of 3210 on long-lived ones"
problems: []
