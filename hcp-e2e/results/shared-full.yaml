---
outcome: "PASSED"
commit: "c4963914"
inputs: "aea4bf2f1ab34b15"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 308
figures:
- "an etcd with 3 members and a 64 MiB quota was full after 123 objects of one tenant;\
  \ the other tenant could write again 63 s after these were deleted"
problems: []
