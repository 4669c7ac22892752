---
outcome: "PASSED"
commit: "e9d47150"
inputs: "daa78a494f3b8eb0"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 190
figures:
- "the reported CPU usage was 1.000 times the kernel's count, and the reported request\
  \ rate 0.999 times the clients' count"
- "the reported resource requests and pod counts of 6 tenants and 2 nodes were exact"
- "the HTML report listed the noisy tenant first"
problems: []
