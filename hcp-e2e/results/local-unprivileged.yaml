---
outcome: "PASSED"
commit: "26aafabc"
inputs: "10dff3a2c6524757"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 8
figures:
- "a tenant became ready as uid 65534, and left no process behind"
problems: []
