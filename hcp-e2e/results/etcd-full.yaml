---
outcome: "PASSED"
commit: "45027fad"
inputs: "99236f5cac92bf56"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 333
figures:
- "an etcd with 3 members and a 64 MiB quota was full after 124 objects, and the status\
  \ reported it; writes succeeded again 9 s after the objects were deleted and, when\
  \ it was full again, 40 s after the quota was raised to 128 MiB; for reads, 0 of\
  \ 2451 requests failed on new connections and 0 of 2451 on long-lived ones"
problems: []
