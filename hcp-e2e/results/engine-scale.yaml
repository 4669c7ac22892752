---
outcome: "PASSED"
commit: "4d427810"
inputs: "unknown"
date: "2026-11-23"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "the last 500 of 2,000 tenants: 0.83 of the time and 1.01 of the heap of the first 500; plan 0.575 ms (processor, p99: 1.590 ms)"
problems: []
