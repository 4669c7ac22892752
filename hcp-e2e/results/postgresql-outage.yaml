---
outcome: "PASSED"
commit: "d643e66a"
inputs: "718d9dd2a3286181"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 75
figures:
- "the API returned errors while PostgreSQL was frozen for 60 s; writes resumed 0.3\
  \ s after that outage and 0.8 s after a crash; all 308 acknowledged objects were\
  \ present"
problems: []
