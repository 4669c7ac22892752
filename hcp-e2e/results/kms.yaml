---
outcome: "PASSED"
commit: "47493960"
inputs: "unknown"
date: "2026-12-26"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "encrypted objects in etcd by key: {kms-1=255}, then {secretbox-3=256}; read without the plugin"
problems: []
