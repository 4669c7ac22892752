---
outcome: "PASSED"
commit: "eaa72398"
inputs: "ccc33a4a67852783"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 1381
figures:
- "of 105 changed fields, 45 caused no downtime and no failed request; for the other\
  \ 60, the predicted downtime was 1.2 to 2.8 times the measured one; 0 fields were\
  \ measured more than once"
problems: []
