---
outcome: "PASSED"
commit: "d89aef85"
inputs: "c25b4eabfbedecd4"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 114
figures:
- "deleting a tenant took 1.14 times as long as killing its pods"
problems: []
