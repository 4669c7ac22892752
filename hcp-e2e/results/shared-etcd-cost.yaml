---
outcome: "PASSED"
commit: "65843b15"
inputs: "unknown"
date: "2026-12-18"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "datastore per tenant at rest: shared 3.8 mCPU and 18.7 MiB, dedicated 10.0 mCPU and 48.3 MiB"
problems: []
