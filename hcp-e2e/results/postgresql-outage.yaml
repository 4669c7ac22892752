---
outcome: "PASSED"
commit: "554ae8f1"
inputs: "97447dbdaa1d65b0"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 73
figures:
- "the API returned errors while PostgreSQL was frozen for 60 s; writes resumed 0.2\
  \ s after that outage and 0.4 s after a crash; all 372 acknowledged objects were\
  \ present"
problems: []
