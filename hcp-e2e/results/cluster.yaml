---
outcome: "PASSED"
commit: "fd93dec6"
inputs: "caa5b781b6d35ae3"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 957
figures:
- "one apply gave two ready nodes after 41 s, and DNS and exec worked"
- "during a move to a second management cluster and back, which scaled the tenant,\
  \ none of 410 requests failed"
- "a Machine joined during a CA rotation, and one after it"
- "a removed Machine was drained, and deleting the Cluster left nothing behind"
problems: []
