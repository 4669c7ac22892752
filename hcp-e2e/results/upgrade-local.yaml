---
outcome: "PASSED"
commit: "cbf2b227"
inputs: "bc20af9dc3e58822"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 124
figures:
- "the upgrade and the downgrade of the library restarted none of the tenant's 4 processes"
problems: []
