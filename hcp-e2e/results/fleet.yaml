---
outcome: "PASSED"
commit: "855bc384"
inputs: "55acbef98b878be0"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 282
figures:
- "the reported CPU usage was 0.992 times the kernel's count, and the reported request\
  \ rate 1.009 times the clients' count"
- "the reported resource requests and pod counts of 6 tenants and 2 nodes were exact"
- "the HTML report listed the noisy tenant first"
problems: []
