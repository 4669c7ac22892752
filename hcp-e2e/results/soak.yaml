---
outcome: "PASSED"
commit: "3d0c0623"
inputs: "92e54ea0271fd52f"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 2611
figures:
- "in 35 minutes with 67 faults of 10 kinds, 0 of 28005 acknowledged writes were lost;\
  \ 3 manual remedies were needed; all 5 tenants were ready at the end"
problems: []
