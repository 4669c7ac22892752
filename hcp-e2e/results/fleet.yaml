---
outcome: "PASSED"
commit: "ce79b9a1"
inputs: "7c60ba791f0b560f"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 212
figures:
- "the reported CPU usage was 0.997 times the kernel's count, and the reported request\
  \ rate 1.007 times the clients' count"
- "the reported resource requests and pod counts of 6 tenants and 2 nodes were exact"
- "the HTML report listed the noisy tenant first"
problems: []
