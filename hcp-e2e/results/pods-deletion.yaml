---
outcome: "PASSED"
commit: "020c238b"
inputs: "425e6bd53243af52"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 134
figures:
- "deleting a tenant took 1.07 times as long as killing its pods"
problems: []
