---
outcome: "PASSED"
commit: "3e261ba9"
inputs: "unknown"
date: "2026-11-24"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "CPU 1.003 of the kernel's, rate 1.005 of the clients'; requested and density of 6 tenants and 2 nodes exact; the first row names the noisy one"
problems: []
