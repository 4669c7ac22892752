---
outcome: "PASSED"
commit: "83235a0a"
inputs: "unknown"
date: "2026-11-23"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "idle JVM 0.65 % of a core; start 0.90 of a bare script; certificates (P-256) 0.033 of kubeadm's (RSA)"
problems: []
