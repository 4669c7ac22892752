---
outcome: "PASSED"
commit: "7115573c"
inputs: "unknown"
date: "2026-12-21"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "2 nodes of https://acme.lb.example.com:6443 joined, exec works; 1.3 s after the name led elsewhere pods found it again"
problems: []
