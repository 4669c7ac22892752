---
outcome: "PASSED"
commit: "f6a4a1a1"
inputs: "3556b1e0a0471c9e"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 299
figures:
- "one apply gave two ready nodes after 29 s, and DNS and exec worked"
- "during a move to a second management cluster and back, which scaled the tenant,\
  \ none of 405 requests failed"
- "a Machine joined during a CA rotation, and one after it"
- "a removed Machine was drained, and deleting the Cluster left nothing behind"
problems: []
