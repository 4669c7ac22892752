---
outcome: "PASSED"
commit: "d312d6e2"
inputs: "e7bf692ff1ea5676"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 70
figures:
- "the API returned errors while PostgreSQL was frozen for 60 s; writes resumed 0.1\
  \ s after that outage and 0.4 s after a crash; all 399 acknowledged objects were\
  \ present"
problems: []
