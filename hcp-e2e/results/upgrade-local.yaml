---
outcome: "PASSED"
commit: "2d1ec183"
inputs: "81de733d7df934ee"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 19
figures:
- "the upgrade and the downgrade of the library restarted none of the tenant's 4 processes"
problems: []
