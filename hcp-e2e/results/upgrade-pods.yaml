---
outcome: "PASSED"
commit: "a3f98b39"
inputs: "unknown"
date: "2026-12-24"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "6 pods run on through two changes of the version, 8 repairs"
problems: []
