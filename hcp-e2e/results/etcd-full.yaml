---
outcome: "PASSED"
commit: "cc615d4e"
inputs: "5efd1d34f6674277"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 946
figures:
- "an etcd with 3 members and a 64 MiB quota was full after 122 objects, and the status\
  \ reported it; writes succeeded again 7 s after the objects were deleted and, when\
  \ it was full again, 34 s after the quota was raised to 128 MiB; for reads, 0 of\
  \ 2019 requests failed on new connections and 0 of 2019 on long-lived ones"
problems: []
