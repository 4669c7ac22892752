---
outcome: "PASSED"
commit: "6be6a272"
inputs: "eaa18bef9f9606e8"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 265
figures:
- "an etcd with 3 members and a 64 MiB quota was full after 126 objects of one tenant;\
  \ the other tenant could write again 87 s after these were deleted"
problems: []
