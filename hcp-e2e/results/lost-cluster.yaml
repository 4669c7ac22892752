---
outcome: "PASSED"
commit: "a1620321"
inputs: "unknown"
date: "2026-12-26"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "20 tenants of 2 namespaces ready 232 s after one command, at new addresses; the kubeconfigs of before read all 500 acknowledged objects; a deleted one was left out; a second run changed nothing"
problems: []
