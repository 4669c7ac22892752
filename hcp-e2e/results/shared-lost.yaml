---
outcome: "PASSED"
commit: "a23dd7f9"
inputs: "70e623335086ac06"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 32
figures:
- "3 tenants on an etcd with 3 members served again 5.1 s after the restore began,\
  \ each with its 200 objects; earlier watches got 410 Gone, which makes clients list\
  \ again"
problems: []
