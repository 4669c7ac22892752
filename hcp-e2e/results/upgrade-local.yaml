---
outcome: "PASSED"
commit: "aff67a50"
inputs: "2bc668f4b4572a2d"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 65
figures:
- "the upgrade and the downgrade of the library restarted none of the tenant's 4 processes"
problems: []
