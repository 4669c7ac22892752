---
outcome: "PASSED"
commit: "31f006fe"
inputs: "1464867c2468acb7"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 107
figures:
- "deleting a tenant took 0.92 times as long as killing its pods"
problems: []
