---
outcome: "PASSED"
commit: "7cae4623"
inputs: "ce3223c614a1357d"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 840
figures:
- "of 105 changed fields, 45 caused no downtime and no failed request; for the other\
  \ 60, the predicted downtime was 1.3 to 2.1 times the measured one; 0 fields were\
  \ measured more than once"
problems: []
