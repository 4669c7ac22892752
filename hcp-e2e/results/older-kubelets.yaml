---
outcome: "PASSED"
commit: "e154ea03"
inputs: "unknown"
date: "2026-12-21"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "1.36.3 with kubelets 1.35.4 and 1.33.13; 1.35.4 with its own kubelets; one of 1.36.3 was refused"
problems: []
