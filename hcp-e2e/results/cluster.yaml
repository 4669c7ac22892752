---
outcome: "PASSED"
commit: "bed11de4"
inputs: "e6f76e80ce8cec84"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 443
figures:
- "one apply gave two ready nodes after 43 s, and DNS and exec worked"
- "during a move to a second management cluster and back, which scaled the tenant,\
  \ none of 921 requests failed"
- "a Machine joined during a CA rotation, and one after it"
- "a removed Machine was drained, and deleting the Cluster left nothing behind"
problems: []
