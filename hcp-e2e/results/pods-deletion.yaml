---
outcome: "PASSED"
commit: "88485280"
inputs: "95c1a50afa66ae51"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 98
figures:
- "deleting a tenant took 0.94 times as long as killing its pods"
problems: []
