---
outcome: "PASSED"
commit: "e8c9a1e8"
inputs: "a69dd2dc6718abdc"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 162
figures:
- "the API returned errors while PostgreSQL was frozen for 60 s; writes resumed 0.2\
  \ s after that outage and 0.8 s after a crash; all 370 acknowledged objects were\
  \ present"
problems: []
