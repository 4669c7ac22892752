---
outcome: "PASSED"
commit: "5675ed32"
inputs: "9840eeadde263a08"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 71
figures:
- "the API returned errors while PostgreSQL was frozen for 60 s; writes resumed 0.2\
  \ s after that outage and 0.4 s after a crash; all 337 acknowledged objects were\
  \ present"
problems: []
