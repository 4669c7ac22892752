---
outcome: "PASSED"
commit: "b8aee63e"
inputs: "7326ee91153658aa"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 74
figures:
- "the upgrade and the downgrade of the library restarted none of the tenant's 4 processes"
problems: []
