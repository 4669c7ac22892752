---
outcome: "PASSED"
commit: "0dfffc99"
inputs: "d915a4c64d47ad17"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 420
figures:
- "one apply gave two ready nodes after 43 s, and DNS and exec worked"
- "during a move to a second management cluster and back, which scaled the tenant,\
  \ none of 566 requests failed"
- "a Machine joined during a CA rotation, and one after it"
- "a removed Machine was drained, and deleting the Cluster left nothing behind"
problems: []
