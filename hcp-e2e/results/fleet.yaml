---
outcome: "PASSED"
commit: "ff8b2acf"
inputs: "80471635eca8465f"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 199
figures:
- "the reported CPU usage was 1.001 times the kernel's count, and the reported request\
  \ rate 0.998 times the clients' count"
- "the reported resource requests and pod counts of 6 tenants and 2 nodes were exact"
- "the HTML report listed the noisy tenant first"
problems: []
