---
outcome: "PASSED"
commit: "870eceb5"
inputs: "d2dddc25a5962296"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 316
figures:
- "the reported CPU usage was 0.993 times the kernel's count, and the reported request\
  \ rate 1.033 times the clients' count"
- "the reported resource requests and pod counts of 6 tenants and 2 nodes were exact"
- "the HTML report listed the noisy tenant first"
problems: []
