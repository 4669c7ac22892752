---
outcome: "PASSED"
commit: "9e8e2160"
inputs: "1a66fec4bdb997ec"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 1146
figures:
- "2 replicas, during a flag change and an upgrade to 1.37.2: 0 of 9679 requests failed\
  \ on new connections and 0 of 1614 on long-lived ones (5 declined and sent again)"
- "3 replicas, during a flag change and an upgrade to 1.37.2: 0 of 13952 requests\
  \ failed on new connections and 0 of 2326 on long-lived ones (5 declined and sent\
  \ again)"
- "while scaling from 1 replica to 3 and back: 0 of 2389 requests failed on new connections\
  \ and 0 of 399 on long-lived ones"
problems: []
