---
outcome: "PASSED"
commit: "944ba0aa"
inputs: "142d0b99757d9b48"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 262
figures:
- "an etcd with 3 members and a 64 MiB quota was full after 125 objects of one tenant;\
  \ the other tenant could write again 80 s after these were deleted"
problems: []
