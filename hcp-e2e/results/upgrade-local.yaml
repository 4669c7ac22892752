---
outcome: "PASSED"
commit: "81536c37"
inputs: "918de60340bbc021"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 55
figures:
- "the upgrade and the downgrade of the library restarted none of the tenant's 4 processes"
problems: []
