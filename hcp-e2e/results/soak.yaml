---
outcome: "PASSED"
commit: "e0413199"
inputs: "unknown"
date: "2026-12-25"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "35 minutes, 51 faults of 10 kinds: 15152 writes acknowledged, 0 lost; 0 remedies followed; all 5 tenants ready at the end"
problems: []
