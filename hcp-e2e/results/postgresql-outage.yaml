---
outcome: "PASSED"
commit: "1f34c98d"
inputs: "f85dc9c7e79e435a"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 71
figures:
- "the API returned errors while PostgreSQL was frozen for 60 s; writes resumed 0.2\
  \ s after that outage and 0.7 s after a crash; all 342 acknowledged objects were\
  \ present"
problems: []
