---
outcome: "PASSED"
commit: "6c458c50"
inputs: "unknown"
date: "2026-12-25"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "300 tenants without pods in 3 namespaces: 2.0 requests/s at rest, at most 332 MiB resident; the instance killed, a second one had repaired 15 tenants after 57 s"
problems: []
