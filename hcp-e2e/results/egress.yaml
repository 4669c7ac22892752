---
outcome: "PASSED"
commit: "a3f98b39"
inputs: "unknown"
date: "2026-12-24"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "3 ways lead to a server that the description excepts, and none to another"
problems: []
