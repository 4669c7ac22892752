---
outcome: "PASSED"
commit: "c40d4d85"
inputs: "168dabe3a63e67f8"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 186
figures:
- "during the outage, 0 of 1253 requests failed on new connections and 0 of 1253 on\
  \ long-lived ones"
problems: []
