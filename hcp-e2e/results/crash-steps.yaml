---
outcome: "PASSED"
commit: "3180e7e4"
inputs: "unknown"
date: "2026-11-23"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "13 step classes, 26 kills, each next JVM went on: same CA, same data, 0 orphans"
problems: []
