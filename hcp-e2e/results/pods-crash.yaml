---
outcome: "PASSED"
commit: "ff0b5ec8"
inputs: "unknown"
date: "2026-12-20"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "22 step classes, each next JVM went on: same CA, same data, nothing left; 3003 keys of neighbours in a shared etcd are what they were"
problems: []
