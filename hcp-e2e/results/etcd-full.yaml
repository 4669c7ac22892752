---
outcome: "PASSED"
commit: "1acd99c2"
inputs: "ed42655530c6f02d"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 294
figures:
- "an etcd with 3 members and a 64 MiB quota was full after 124 objects, and the status\
  \ reported it; writes succeeded again 8 s after the objects were deleted and, when\
  \ it was full again, 41 s after the quota was raised to 128 MiB; for reads, 0 of\
  \ 2520 requests failed on new connections and 0 of 2520 on long-lived ones"
problems: []
