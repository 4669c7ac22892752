---
outcome: "PASSED"
commit: "857bc957"
inputs: "5d4347e3c8faa885"
date: "2026-12-27"
hardware: "2 cores, 24 GiB"
seconds: 371
figures:
- "an etcd with 3 members and a 64 MiB quota was full after 124 objects, and the status\
  \ reported it; writes succeeded again 9 s after the objects were deleted and, when\
  \ it was full again, 44 s after the quota was raised to 128 MiB; for reads, 0 of\
  \ 2775 requests failed on new connections and 0 of 2775 on long-lived ones"
problems: []
