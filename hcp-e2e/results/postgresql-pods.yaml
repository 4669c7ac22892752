---
outcome: "PASSED"
commit: "3d315d45"
inputs: "unknown"
date: "2026-12-20"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "100,015 writes, each listed through another replica: 0 stale; 38/s; slowest 6300 ms; 367 calls made again, the database crashed twice"
problems: []
