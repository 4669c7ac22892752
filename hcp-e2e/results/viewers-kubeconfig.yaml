---
outcome: "PASSED"
commit: "8bc89b94"
inputs: "unknown"
date: "2026-11-23"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "list pods: yes; list secrets, delete: no; refused after 599 s"
problems: []
