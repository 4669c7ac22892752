---
outcome: "PASSED"
commit: "ed906f72"
inputs: "fd3f4dc50208a7de"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 92
figures:
- "the API returned errors while PostgreSQL was frozen for 60 s; writes resumed 0.5\
  \ s after that outage and 1.3 s after a crash; all 302 acknowledged objects were\
  \ present"
problems: []
