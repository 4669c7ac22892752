---
outcome: "PASSED"
commit: "dec9ac83"
inputs: "a530bf146627bb39"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 334
figures:
- "after 8 kills the move finished, with all 903 acknowledged writes"
problems: []
