---
outcome: "PASSED"
commit: "9a2aebb8"
inputs: "2461dd17fbef2f93"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 18
figures:
- "the upgrade and the downgrade of the library restarted none of the tenant's 4 processes"
problems: []
