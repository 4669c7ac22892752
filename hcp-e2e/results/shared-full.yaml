---
outcome: "PASSED"
commit: "d9124e1a"
inputs: "65cbf3189efbf16b"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 268
figures:
- "an etcd with 3 members and a 64 MiB quota was full after 125 objects of one tenant;\
  \ the other tenant could write again 85 s after these were deleted"
problems: []
