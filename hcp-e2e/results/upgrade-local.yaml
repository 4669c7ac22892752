---
outcome: "PASSED"
commit: "4119a60b"
inputs: "af388e80c7271640"
date: "2027-01-10"
hardware: "2 cores (Intel Xeon Processor), 24 GiB"
seconds: 135
figures:
- "the upgrade and the downgrade of the library restarted none of the tenant's 4 processes"
problems: []
