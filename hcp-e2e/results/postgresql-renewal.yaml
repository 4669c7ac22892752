---
outcome: "PASSED"
commit: "86c10f2f"
inputs: "33da00a90f6fc2e5"
date: "2026-12-27"
hardware: "2 cores, 24 GiB"
seconds: 394
figures:
- "during 3 renewals on 3 replicas, 0 of 6277 requests failed on new connections and\
  \ 0 of 3139 on long-lived ones"
problems: []
