---
outcome: "PASSED"
commit: "04a0d1cd"
inputs: "unknown"
date: "2026-12-18"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "20.0 MiB stored of 16Mi, 0.99 of what etcd counts: creations refused; Leases, events, changes and deletions go on"
problems: []
