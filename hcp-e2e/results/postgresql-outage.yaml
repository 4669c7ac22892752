---
outcome: "PASSED"
commit: "fbfd62df"
inputs: "c70e56e93c8ba411"
date: "2027-01-10"
hardware: "2 cores (Intel Xeon Processor), 24 GiB"
seconds: 72
figures:
- "the API returned errors while PostgreSQL was frozen for 60 s; writes resumed 0.2\
  \ s after that outage and 0.6 s after a crash; all 374 acknowledged objects were\
  \ present"
problems: []
