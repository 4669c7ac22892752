---
outcome: "PASSED"
commit: "28f7ae64"
inputs: "unknown"
date: "2026-12-23"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "RSA-2048 0.45 of openssl's keys, 1.73 of kubeadm; ECDSA-P256 0.36 of openssl's keys (0.92 without process starts), 0.75 of kubeadm"
problems: []
