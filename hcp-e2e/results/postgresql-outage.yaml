---
outcome: "PASSED"
commit: "e2e11754"
inputs: "unknown"
date: "2026-12-20"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "no answer for 60 s: the API answers with errors, and writes go on 0.3 s after its end; crash: 1.0 s; all 381 acknowledged objects are there"
problems: []
