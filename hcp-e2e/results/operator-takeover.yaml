---
outcome: "PASSED"
commit: "6c458c50"
inputs: "unknown"
date: "2026-12-25"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "6 pods of 2 tenants, 0 restarts; 28 objects written inside the tenants, all listed by the plan; none of theirs in the under cluster"
problems: []
