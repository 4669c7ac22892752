---
outcome: "PASSED"
commit: "8b27e95a"
inputs: "unknown"
date: "2026-12-18"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "after 200000 updates and after as many again: own etcd 263 and 264 MiB, shared 263 and 264 MiB"
problems: []
