---
outcome: "PASSED"
commit: "92fdd5af"
inputs: "2de42da89929ec61"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 73
figures:
- "the API returned errors while PostgreSQL was frozen for 60 s; writes resumed 0.2\
  \ s after that outage and 0.6 s after a crash; all 324 acknowledged objects were\
  \ present"
problems: []
