---
outcome: "PASSED"
commit: "65843b15"
inputs: "unknown"
date: "2026-12-18"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "tenant 60 is let in with 7 requests as tenant 5, in 1.03 of the time; 99 of 100 changes of a tenant take at most 35 ms alone, and 63 ms beside one that makes 51274 writes in that time"
problems: []
