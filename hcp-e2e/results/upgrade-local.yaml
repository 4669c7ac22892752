---
outcome: "PASSED"
commit: "f0aba838"
inputs: "e5655f671daf7987"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 77
figures:
- "the upgrade and the downgrade of the library restarted none of the tenant's 4 processes"
problems: []
