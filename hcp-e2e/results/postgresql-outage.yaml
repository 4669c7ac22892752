---
outcome: "PASSED"
commit: "2d76fde8"
inputs: "507a28466b45daff"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 77
figures:
- "the API returned errors while PostgreSQL was frozen for 60 s; writes resumed 0.4\
  \ s after that outage and 0.9 s after a crash; all 348 acknowledged objects were\
  \ present"
problems: []
