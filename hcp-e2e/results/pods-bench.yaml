---
outcome: "PASSED"
commit: "1fa3d494"
inputs: "unknown"
date: "2026-11-23"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "created in 1.06 of its manifests at once, 1.47 requests per object"
problems: []
