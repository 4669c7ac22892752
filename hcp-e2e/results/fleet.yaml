---
outcome: "PASSED"
commit: "32731400"
inputs: "ac68dc719ca83e76"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 213
figures:
- "the reported CPU usage was 0.998 times the kernel's count, and the reported request\
  \ rate 1.000 times the clients' count"
- "the reported resource requests and pod counts of 6 tenants and 2 nodes were exact"
- "the HTML report listed the noisy tenant first"
problems: []
