---
outcome: "PASSED"
commit: "7bbbfee3"
inputs: "7256b3e9fd18cde4"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 29
figures:
- "3 tenants on an etcd with 3 members served again 5.2 s after the restore began,\
  \ each with its 200 objects; earlier watches got 410 Gone, which makes clients list\
  \ again"
problems: []
