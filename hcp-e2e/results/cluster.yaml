---
outcome: "PASSED"
commit: "7657b80e"
inputs: "b001b60c77f37a53"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 298
figures:
- "one apply gave two ready nodes after 28 s, and DNS and exec worked"
- "during a move to a second management cluster and back, which scaled the tenant,\
  \ none of 509 requests failed"
- "a Machine joined during a CA rotation, and one after it"
- "a removed Machine was drained, and deleting the Cluster left nothing behind"
problems: []
