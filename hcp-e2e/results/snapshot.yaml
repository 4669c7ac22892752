---
outcome: "PASSED"
commit: "3f6d8d06"
inputs: "unknown"
date: "2026-12-18"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "100000 keys in 64 MB of heap: 2407 keys/s there and back, 2.0 times etcdctl make-mirror; 5 kills"
problems: []
